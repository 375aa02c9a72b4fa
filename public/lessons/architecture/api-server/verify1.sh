kubectl get configmap note
check 'The ConfigMap note exists' '컨피그맵 note가 있습니다'
