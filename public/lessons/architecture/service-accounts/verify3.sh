did 'read pods .* from default/plugin/\S+'
check 'You ask from the other pod' '다른 파드에서 요청'
