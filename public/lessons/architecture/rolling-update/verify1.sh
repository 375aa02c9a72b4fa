[ "$(kubectl get pods -o jsonpath='{..spec.containers[0].image}')" = 'nginx:1.28 nginx:1.28 nginx:1.28 nginx:1.28' ]
check 'All four pods run nginx:1.28' '파드 4개가 모두 nginx:1.28을 실행합니다'
