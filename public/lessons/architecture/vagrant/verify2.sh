did 'ok w1-k8s docker (container )?(ps|ls)'
check "List Docker's containers" '도커의 컨테이너 조회'
fact containers $(ssh w1-k8s docker ps -q --filter name=shop)
