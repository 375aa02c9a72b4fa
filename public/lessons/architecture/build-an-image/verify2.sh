did 'push registry.example.com/menu:1'
mistake 'This step shows what happens before the image is pushed. Start it again, and leave out the push.' '이 단계는 이미지를 푸시하기 전에 일어나는 일을 보여 줍니다. 단계를 다시 시작하고 푸시는 하지 마세요.'
image=$(field deployment/menu '..image')
[[ -n $image && $image != registry.example.com/menu:1 ]]
mistake 'The Deployment names another image than `registry.example.com/menu:1`.' '디플로이먼트의 이미지가 `registry.example.com/menu:1`이 아닙니다.'
[ -n "$image" ]
check 'You create the Deployment menu' 'menu 디플로이먼트 만들기'
kubectl get pods -l app=menu --no-headers | grep -Eq 'ErrImagePull|ImagePullBackOff|Running'
eventually 'The workers report on its pods' '워커가 파드의 상태 보고'
