kubectl rollout status deployment shop --timeout=1s
check 'The rollout counts as a success'
