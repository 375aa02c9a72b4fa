ran_failed 'ping .*10\.96\.0\.80\b'
check 'Ping the address' '주소로 ping을 보냅니다'
ran_ok '(curl|wget) .*10\.96\.0\.80'
check 'Send it an HTTP request' '주소로 HTTP 요청을 보냅니다'
