ran_failed 'etcdctl [^-]*$'
check 'You ask without the files' '파일 없이 요청합니다'
ran_ok 'etcdctl .*--cert'
check 'You ask with them' '파일을 붙여 요청합니다'
