ran_ok 'docker +(image +)?push .*menu:1' || available menu
check 'You push the image' '이미지를 푸시합니다'
service=$(field service/menu '.spec.type} {..targetPort')
[[ -n $service && $service != 'NodePort 80' ]]
mistake 'The Service needs the type NodePort and the port 80, on which nginx listens.' '서비스의 타입은 NodePort, 포트는 nginx가 여는 80이어야 합니다.'
[ -n "$service" ]
check 'The Service menu exists' 'menu 서비스를 만듭니다'
rolled_out menu
eventually 'The pods run' '파드가 실행됩니다'
ran_ok 'curl '
check 'You call your page' '내 페이지를 호출합니다'
