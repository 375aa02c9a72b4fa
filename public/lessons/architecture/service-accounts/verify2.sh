kubectl get rolebinding reader
check 'You apply the Role and its binding' '롤과 롤바인딩 적용'
did 'read pods .* from default/report/\S+' || did 'ok default/report/\S+ kubectl .*auth can-i .*list (pods?|po)'
check 'You ask again, and the Role allows it' '다시 요청해 롤의 허용 확인'
