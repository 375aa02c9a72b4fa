can() { k auth can-i "$@" --as="system:serviceaccount:$NS:tracker"; }

[ "$(field deployment/tracker .spec.template.spec.serviceAccountName)" = tracker ] && rolled_out tracker
check 'tracker runs with its own account' 'tracker가 전용 서비스어카운트로 실행됩니다' 2
can list pods && can get "configmap/$MAP" && may_only "$NS:tracker" "list pods $NS" "get configmaps $NS $MAP"
check 'The account has only the required permissions' '서비스어카운트에 필요한 권한만 있습니다' 3
may_only "$NS:default"
check 'default has lost its permissions' 'default의 권한이 회수되었습니다' 2
k auth can-i create deployments --as=developer --as-group=developers && same_permissions group:developers
check 'The developers keep their access' 'developers 그룹의 권한이 유지됩니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing이 사용 가능합니다' 0
holds pods '[.items[] | select(.spec.serviceAccountName == "tracker" and .metadata.labels.app == "tracker").spec.containers[0].volumeMounts[]?.mountPath] | all(endswith("/serviceaccount") | not)'
extra_setting Deployment/tracker 'has no token for its ServiceAccount' '서비스어카운트의 토큰이 없습니다'
