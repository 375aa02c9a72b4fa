did 'read pods .* from default/plugin/\S+' || did 'ok default/plugin/\S+ kubectl .*auth can-i .*list (pods?|po)'
check 'You ask from the other pod' '다른 파드에서 요청'
