[ -z "$(kubectl get pods -l app=shop -o jsonpath='{..annotations.example\.com/first-order}')" ]
check 'Replace the pod' '파드를 교체합니다'
[ "$(kubectl get deployment shop -o jsonpath='{.status.readyReplicas}')" = 1 ] && ran_ok 'exec.* ls .*/data'
check 'List the files in /data' '/data의 파일 목록을 봅니다'
