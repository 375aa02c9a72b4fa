kubectl get deployment shop
check 'You run the command' '명령을 실행합니다'
ran_failed 'create deploy(ment)? +shop .*--image' && kubectl get deployment shop
check 'You run it again' '한 번 더 실행합니다'
