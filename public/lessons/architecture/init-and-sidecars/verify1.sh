did 'request (localhost|127\.0\.0\.1):80 \d+ \S+ from \S+/sync'
check 'Send a request from inside sync' 'sync 안에서 요청 보내기'
