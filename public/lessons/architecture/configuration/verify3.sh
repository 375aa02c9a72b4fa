[ "$(kubectl get configmap sale -o jsonpath='{.data.DISCOUNT}')" = 30 ]
check 'The ConfigMap says 30' '컨피그맵의 값을 30으로 바꿉니다'
ran '(\./|sh )compare\b' || ran_ok exec
check 'You are comparing the values' '값을 비교합니다'
if ran '(\./|sh )compare\b'; then grep -q 30 ~/.compared; else [ "$(kubectl exec deploy/shop -- cat /config/DISCOUNT)" = 30 ]; fi
eventually 'The wait is over' '비교가 끝납니다'
