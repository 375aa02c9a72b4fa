did 'push registry.example.com/menu:1' || available menu
check 'You push the image' '이미지 푸시'
service=$(field service/menu '.spec.type} {..targetPort')
[[ -n $service && $service != 'NodePort 80' ]]
mistake 'The Service needs the type NodePort and the port 80, on which nginx listens.' '서비스의 타입은 NodePort, 포트는 nginx가 여는 80이어야 합니다.'
[ -n "$service" ]
check 'The Service menu exists' 'menu 서비스 만들기'
rolled_out menu
eventually 'The pods run' '파드 실행'
did 'request \S+ 200'
check 'You call your page' '내 페이지 호출'
