applied=$(kubectl apply view-last-applied deployment/shop) && [[ $applied != *sale:* ]]
check 'You apply the file' '파일 적용'
fact labels "$(kubectl get deployment shop -o jsonpath='sale={.metadata.labels.sale} oncall={.metadata.labels.oncall}')" "$(grep -c oncall <<<"$applied")"
