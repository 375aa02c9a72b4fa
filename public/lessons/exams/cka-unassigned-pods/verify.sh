[ "$(answer file.txt)" = /etc/kubernetes/scheduler.conf ]
check 'The answer names the file' '답안에 해당 파일이 적혀 있습니다' 1
rolled_out catalog 2
check 'catalog has two ready pods' 'catalog 파드 2개가 준비되었습니다' 3
unchanged deployment/catalog
check 'The Deployment catalog is unchanged' 'catalog 디플로이먼트가 그대로입니다' 0
rolled_out indexer 1 && [ "$(k get deployment indexer -o jsonpath='{.spec.template.spec.schedulerName}{.spec.template.spec.nodeName}')" = default-scheduler ]
check 'indexer runs, placed by the default scheduler' 'indexer가 기본 스케줄러로 배치되어 실행됩니다' 2
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
