serves() {
  address=$(k get pods -l app=site --field-selector "spec.nodeName=$1,status.phase=Running" -o jsonpath='{.items[0].status.podIP}') && [ "$(curl -sm 1 "$address")" = "edition $SEED" ]
}

holds pv/assets '.spec | (.nfs.path // "" | rtrimstr("/")) == "/srv/'"$EXPORT"'" and .capacity.storage == "5Gi" and any(.accessModes[]; . == "ReadWriteMany")'
check 'The volume describes the export' '볼륨이 내보낸 디렉터리를 가리킵니다' 2
[ "$(k get pvc assets -o jsonpath='{.status.phase} {.spec.volumeName}')" = 'Bound assets' ]
check 'The claim is bound to it' '클레임이 그 볼륨에 바인딩되었습니다' 2
k get deployment site -o jsonpath='{.spec.template.spec.volumes[*].persistentVolumeClaim.claimName}' | grep -w assets && serves worker-1 && serves worker-2
check 'Both workers serve the exported page from the claim' '두 워커가 클레임에서 내보낸 페이지를 제공합니다' 3
grep -x "edition $SEED" "/srv/$EXPORT/index.html" && same_files "/srv/$EXPORT"
check 'The exported content is unchanged' '내보낸 콘텐츠가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
report_extras pv/assets
