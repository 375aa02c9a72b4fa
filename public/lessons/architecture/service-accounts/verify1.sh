did 'refused read pods \S+ 403 .*from default/report/\S+'
check 'You ask from inside the pod' '파드 안에서 요청'
