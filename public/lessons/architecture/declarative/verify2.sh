did 'ok \S+ kubectl (.* )?apply' && [ "$(kubectl get deployment shop -o jsonpath='{.spec.replicas}')" != 5 ]
check 'You apply the file' '파일 적용'
