applied=$(kubectl apply view-last-applied deployment/shop) && [[ $applied != *sale:* ]]
check 'You apply the file' '파일 적용'
