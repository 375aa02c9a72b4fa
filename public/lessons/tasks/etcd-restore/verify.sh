[ "$(kubectl get configmap "$NAME" --request-timeout=5s -o jsonpath='{.metadata.uid}')" = "$(cat /tmp/.restore-uid)" ]
check 'The original ConfigMap is back' '원래의 컨피그맵이 돌아왔습니다'
