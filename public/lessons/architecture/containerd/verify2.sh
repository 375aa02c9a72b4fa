curl -sf -m 3 worker-1:8080
check 'Port 8080 of worker-1 responds' 'worker-1의 8080 포트가 응답합니다'
