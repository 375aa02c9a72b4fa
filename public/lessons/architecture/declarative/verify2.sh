did 'ok \S+ kubectl (.* )?apply' && replicas=$(field deployment/shop .spec.replicas) && [ "$replicas" != 5 ]
check 'You apply the file' '파일 적용'
fact left "$replicas" "oncall=$(field deployment/shop .metadata.labels.oncall)" "$(kubectl apply view-last-applied deployment/shop | grep -c oncall)"
