volume() { kubectl get pv -l content=records -o jsonpath="$1"; }

[ -z "$(k get deployment/prototype pvc/records pvc/scratch --ignore-not-found -o name)" ]
check 'prototype and its claims are gone' 'prototype과 그 클레임이 삭제되었습니다' 1
[ "$(kubectl get pv -o name | wc -l)" = 1 ]
check 'The scratch volume is gone' 'scratch 볼륨이 삭제되었습니다' 1
[ "$(volume '{..claimRef.namespace}')" = "$TARGET" ] && [ "$(kubectl -n "$TARGET" exec deployment/records -- cat /data/records)" = "entry-$SEED" ]
check 'The successor reads the data from the same volume' '후속 디플로이먼트가 같은 볼륨에서 데이터를 읽습니다' 4
[ "$(volume '{.items[*].spec.persistentVolumeReclaimPolicy}')" = Retain ]
check 'The volume outlives its claim' '클레임이 삭제되어도 볼륨이 남습니다' 1
[ -n "$(volume '{.items[*].metadata.name}')" ]
check 'The data volume exists' '데이터 볼륨이 있습니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
