kubectl get rolebinding reader
check 'You apply the Role and its binding' '롤과 롤바인딩을 적용합니다'
ran_ok 'exec .*\breport .*kubectl'
check 'You ask again' '다시 요청합니다'
