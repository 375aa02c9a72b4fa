image=$(field deployment/menu '..image')
[[ -n $image && $image != registry.example.com/menu:1 ]]
mistake 'The Deployment names another image than `registry.example.com/menu:1`.' '디플로이먼트의 이미지가 `registry.example.com/menu:1`이 아닙니다.'
[ -n "$image" ]
check 'You create the Deployment menu' 'menu 디플로이먼트 만들기'
kubectl get pods -l app=menu --no-headers | grep -Eq 'ErrImagePull|ImagePullBackOff|Running'
eventually 'The workers report on its pods' '워커가 파드의 상태 보고'
