webhook=$(kubectl get validatingwebhookconfiguration policy -o jsonpath='{..failurePolicy} {..namespaceSelector}')
[[ $webhook != Fail* ]] && did '(create|update|delete) validatingwebhookconfigurations'
mistake 'That ends the outage, but pods can now get in unchecked. Keep the webhook, and exempt its namespace.' '장애는 끝나지만 이제 파드가 검사 없이 들어올 수 있습니다. 웹훅은 그대로 두고 그 네임스페이스만 예외로 하세요.'
[[ $webhook = Fail*'"policy"'* ]]
check 'The webhook exempts its own namespace' '웹훅 자신의 네임스페이스를 예외로 두기'
[ "$RECENTLY_FAILED" = 0 ]
eventually 'The cluster settles' '클러스터 안정화'
fact webhook "$webhook"
