test -s /root/kube-proxy.log
check 'The log is saved' '로그가 저장되었습니다'
