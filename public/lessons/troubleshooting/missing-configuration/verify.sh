[ "$(kubectl get deployment "$APP" -n apps -o jsonpath='{.status.readyReplicas}')" = 1 ]
check 'The pod is ready' '파드가 준비되었습니다'
kubectl -n apps exec "deployment/$APP" -- env | grep -qx PASSWORD=example
check 'It has the stored password' '저장된 비밀번호를 받았습니다' 2
