ssh w1-k8s docker ps | grep -q k8s_web_web
check "docker ps shows the pod's container" 'docker ps에 파드의 컨테이너가 보입니다'
