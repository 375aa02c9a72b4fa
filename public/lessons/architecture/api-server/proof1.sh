[ "$(kubectl run probe --image=nginx -v=6 2>&1 | grep -Eo 'https://[0-9.:]+' | sort -u)" = https://192.168.1.10:6443 ]
check 'kubectl contacts no other address'
kubectl delete pod probe --now
