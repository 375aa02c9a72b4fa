ran_failed 'exec .*\breport .*kubectl +get +(po|pod|pods)\b'
check 'You ask from inside the pod' '파드 안에서 요청합니다'
