did 'failed \S+ ping .*10\.96\.0\.80'
check 'Ping the address' '주소로 ping 보내기'
did 'request 10\.96\.0\.80:80 200'
check 'Send it an HTTP request' '주소로 HTTP 요청 보내기'
