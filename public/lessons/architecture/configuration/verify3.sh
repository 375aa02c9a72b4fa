[ "$(kubectl get configmap sale -o jsonpath='{.data.DISCOUNT}')" = 30 ]
check 'The ConfigMap says 30' '컨피그맵의 값을 30으로 변경'
did 'run default/shop\S+'
check 'You are comparing the values' '값 비교'
if did '(create|update) configmaps default/sale' 'run laptop (\S*sh )?\S*compare'; then grep -q 30 ~/.compared; else [ "$(kubectl exec deploy/shop -- cat /config/DISCOUNT)" = 30 ]; fi
eventually 'The wait is over' '비교 완료'
fact values "$(kubectl exec deploy/shop -- sh -c 'echo $DISCOUNT $(cat /config/DISCOUNT)')"
