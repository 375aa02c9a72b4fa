ssh control-plane 'ls /etc/kubernetes/manifests' | grep -v '^kube-apiserver.yaml$' | grep -q kube-apiserver
mistake 'The file is still in the directory, and the kubelet reads it whatever its name. Move it to another directory.' '파일이 아직 디렉터리에 있고, kubelet은 이름이 바뀌어도 그 파일을 읽습니다. 다른 디렉터리로 옮기세요.'
did 'started default/shop-worker-1/\S+' 'ok control-plane mv .*kube-apiserver\S*' &&
  ! did 'ok control-plane mv .*kube-apiserver\S*' 'started default/shop-worker-1/\S+' &&
  ssh worker-1 grep -rq shop:2 /etc/kubernetes/manifests && curl -s -m 1 worker-1:8080 | grep -q '^shop 2'
mistake "Version 2 started while the API server was still running. Move the API server's file first, and then change the shop's." 'API 서버가 아직 실행 중일 때 버전 2가 시작되었습니다. API 서버의 파일을 먼저 옮긴 다음 shop의 파일을 수정하세요.'
! ssh control-plane test -e /etc/kubernetes/manifests/kube-apiserver.yaml
check "The API server's file is moved away" 'API 서버의 파일 옮기기'
ssh worker-1 grep -rq shop:2 /etc/kubernetes/manifests
check "The shop's file names version 2" 'shop의 파일을 버전 2로 수정'
curl -s -m 1 worker-1:8080 | grep -q '^shop 2' && replaced=1
eventually 'The kubelet reacts' 'kubelet 반응'
# If the pod was replaced before this step, any call is late enough.
[ -n "$replaced" ] && ! did 'started default/shop-worker-1/\S+' && did 'request \S+:8080 200' ||
  did 'started default/shop-worker-1/\S+' 'request \S+:8080 200'
check 'After that, call the shop, even if you called before' '그 뒤에 쇼핑몰 호출(미리 했다면 한 번 더)'
if ! ssh control-plane pgrep -x kube-apiserver; then fact stopped; fi
