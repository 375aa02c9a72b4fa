mounted() { holds deployment/wiki '.spec.template.spec | (.containers[0].volumeMounts[] | select(.mountPath | rtrimstr("/") == "'"$1"'").name) as $name | .volumes[] | select(.name == $name) | '"$2" && rolled_out wiki; }
holds pvc/wiki-data '.status.phase == "Bound" and .spec.volumeName == "wiki-disk" and .spec.resources.requests.storage == "1Gi"'
check 'The claim is bound to wiki-disk' '클레임이 wiki-disk에 바인딩되었습니다' 2
mounted /data '.persistentVolumeClaim.claimName == "wiki-data"' && inside wiki cat /data/pages.txt | cmp - <(echo "The $NS has $SIZE pages")
check 'The pages are on the persistent volume' '페이지가 퍼시스턴트 볼륨에 있습니다' 3
mounted /cache ".emptyDir.medium == \"Memory\" and .emptyDir.sizeLimit == \"${SIZE}Mi\""
check 'The cache is a limited volume in memory' '캐시가 크기가 제한된 메모리 볼륨입니다' 2
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
report_extras deployment/wiki
