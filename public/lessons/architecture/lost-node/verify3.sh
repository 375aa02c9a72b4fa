[ "$(kubectl get pods -o name | wc -l)" = 4 ]
check 'There are four pods again' '파드가 다시 4개입니다'
