kubectl get configmap by-file -o yaml --show-managed-fields | grep -q 'operation: Apply'
check 'by-file was applied on the server' 'by-file을 서버 사이드로 적용했습니다'
