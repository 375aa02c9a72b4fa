read -r uid node <<<"$(kubectl get pod train -o jsonpath='{.metadata.uid} {.spec.nodeName}')"
# The workers that pass the pod's node selector and one term of its required node affinity.
candidates() { { kubectl "$@" -o json && kubectl get nodes -o json; } | jq -rs '
  def meets($labels): $labels[.key] as $value | any(.values[]?; . == $value) as $isListed
    | {In: $isListed, NotIn: ($isListed | not), Exists: ($value != null), DoesNotExist: ($value == null)}[.operator];
  .[0].spec as $pod | [.[1].items[].metadata | select(.name != "control-plane") | (.labels + {"metadata.name": .name}) as $labels
    | select(all($pod.nodeSelector // {} | to_entries[]; $labels[.key] == .value))
    | select(any(($pod.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms // [{}])[];
        all(.matchExpressions[]?, .matchFields[]?; meets($labels))))
    | .name] | join(" ")'; }
allowed=$(candidates get pod train)
[ -n "$node" ] && [[ $allowed = *' '* ]]
mistake 'The scheduler could choose another worker for this pod. Delete the pod, and give it a rule that only worker-1 meets.' '스케줄러가 이 파드에 다른 워커를 고를 수도 있습니다. 파드를 삭제하고, worker-1만 만족하는 조건을 적으세요.'
[ "$allowed" = worker-1 ]
check 'Only worker-1 meets the rules of the pod' 'worker-1만 파드의 조건 만족'
[ "$node" = worker-1 ] && kubectl get events --field-selector "reason=Scheduled,involvedObject.uid=$uid" -o name | grep -q . &&
  kubectl get node worker-1 -o jsonpath='{range .spec.taints[*]}{.key}:{.effect} {end}' | grep -qw gpu:NoSchedule
check 'The scheduler puts it on worker-1, which is still tainted' '스케줄러가 테인트가 그대로인 worker-1에 배치'
if [ "$node" = worker-1 ] && [ "$(candidates create --dry-run=client -f ~/train.yaml)" != worker-1 ]; then fact file stale; fi
