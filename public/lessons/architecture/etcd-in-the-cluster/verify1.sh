did 'failed \S+ etcdctl(?!.*--cert) (.* )?(endpoint (health|status)|member list|get)'
check 'You ask without the files' '파일 없이 요청'
did 'ok \S+ etcdctl (.* )?(endpoint|member|get)'
check 'You ask with them' '파일을 붙여 요청'
