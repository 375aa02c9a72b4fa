[ "$(kubectl kustomize ~/app/overlay | grep -cE "image: (docker.io/)?(library/)?nginx:1.28|replicas: $COUNT|namespace: $STAGE")" = 3 ]
check 'The overlay sets the namespace, replicas and image' '오버레이가 네임스페이스, 레플리카 수, 이미지를 지정합니다' 2
[ "$(kubectl get deployment web -n "$STAGE" -o jsonpath='{.status.readyReplicas}')" = "$COUNT" ]
check 'The pods are ready' '파드가 준비되었습니다'
[ "$(kubectl kustomize ~/app/base | grep -cE 'image: nginx:1.27|replicas: 1')" = 2 ] && same_files ~/app/base
check 'The base is unchanged' '베이스가 변경되지 않았습니다' 0
! kubectl diff -k ~/app/overlay
extra_setting Deployment/web 'differs from what the overlay produces' '오버레이가 생성하는 내용과 다릅니다'
