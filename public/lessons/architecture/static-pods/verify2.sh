pods=$(kubectl get pods --no-headers)
grep -q '^shop ' <<<"$pods"
mistake 'Applying the file made an ordinary pod. Delete it with kubectl delete pod shop, and copy the file instead.' '파일을 적용해서 일반 파드가 만들어졌습니다. kubectl delete pod shop으로 지우고, 파일을 복사하세요.'
ssh worker-1 ls /etc/kubernetes/manifests | grep -q .
check 'The file is on worker-1' '파일을 worker-1에 복사'
grep -q '^shop-worker-1 .*Running' <<<"$pods"
eventually 'The pod starts' '파드 시작'
did 'read pods'
check 'After that, ask kubectl, even if you asked before' '그 뒤에 kubectl로 조회(미리 했다면 한 번 더)'
fact running
