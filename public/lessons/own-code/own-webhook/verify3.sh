NS=policy
! available webhook || did 'create pods policy/webhook-\S+'
check 'You stop the webhook' '웹훅을 멈춥니다'
did 'create pods policy/webhook-\S+' || holds deployment/webhook 'any(.status.conditions[]; .type == "ReplicaFailure")'
check 'Its ReplicaSet tries to create a pod again' '레플리카셋이 다시 파드를 만들려고 합니다'
fact replicas "$(field deployment/webhook .spec.replicas)" pods "$(k get pods -l app=webhook -o name | wc -l)"
