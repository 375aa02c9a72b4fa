kubectl get configmap by-command by-file
check 'Both ConfigMaps exist' '컨피그맵 두 개가 모두 있습니다'
