kubectl get rolebinding reader
check 'You apply the Role and its binding' '롤과 롤바인딩 적용'
did 'read pods .* from default/report/\S+'
check 'You ask again' '다시 요청'
