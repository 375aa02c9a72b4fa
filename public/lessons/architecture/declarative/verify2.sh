did 'ok \S+ kubectl (.* )?apply' && replicas=$(field deployment/shop .spec.replicas) && [ "$replicas" != 5 ]
check 'You apply the file' '파일 적용'
