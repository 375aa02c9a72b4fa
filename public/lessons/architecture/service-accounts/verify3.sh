ran_ok 'exec .*\bplugin .*kubectl'
check 'You ask from the other pod' '다른 파드에서 요청합니다'
