built=$(kubectl kustomize /opt/feed/production)
has() { grep -qE "^ *(- )?$1$" <<< "$built"; }
has 'name: prod-feed' && has "namespace: $NS" && k get deployment/prod-feed service/prod-feed
check 'The objects exist with their prefix' '접두사가 붙은 오브젝트가 있습니다' 1
has "replicas: $COUNT" && rolled_out prod-feed "$COUNT"
check 'The overlay sets the replicas' '오버레이가 레플리카 수를 지정합니다' 1
has 'image: (docker.io/)?example/shop:2' && holds deployment/prod-feed '.spec.template.spec.containers[0].image == "example/shop:2"'
check 'The overlay sets the image' '오버레이가 이미지를 지정합니다' 1
has 'memory: "?(128Mi|0.125Gi|131072Ki|134217728)"?' && holds deployment/prod-feed '.spec.template.spec.containers[0].resources.limits.memory == "128Mi"'
check 'The overlay sets the limit' '오버레이가 제한을 지정합니다' 1
has 'LOG_LEVEL: warn' && [ "$(inside prod-feed printenv LOG_LEVEL)" = warn ]
check 'The setting is overridden' '설정이 변경되었습니다' 1
inside feed curl -fsm 2 prod-feed | grep -q 'shop 2'
check 'The Service answers' '서비스가 응답합니다' 2
[ "$(cat /opt/feed/base/* | sha256sum)" = "$(cat /var/lib/feed-base.sum)" ]
check 'The base is unchanged' '베이스가 그대로입니다' 0
unchanged deployment/feed service/feed && same_files /opt/feed/staging
check 'The staging copy is unchanged' '스테이징 사본이 그대로입니다' 0
report_extras deployment/prod-feed
! kubectl diff -k /opt/feed/production
extra_setting prod-feed 'differs from what the overlay produces' '오버레이가 생성하는 내용과 다릅니다'
