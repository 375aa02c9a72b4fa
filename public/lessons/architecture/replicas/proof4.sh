sleep 20
[ "$(field deployment/shop ..image)" = example/shop:3 ] && kubectl rollout status deployment shop --timeout=1s
check 'The rollout counts as a success, and is not undone'
