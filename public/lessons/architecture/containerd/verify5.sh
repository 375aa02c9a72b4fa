curl -sf -m 1 worker-1:8080
check 'Port 8080 of worker-1 answers' 'worker-1의 8080 포트가 응답하게 하기'
did 'run \S+ nerdctl' 'read pods'
check 'Ask kubectl' 'kubectl로 조회'
fact container "$(nerdctl ps | awk '/8080/ {print $NF}')"
