holds pods "[.items[] | select(.metadata.labels.app == \"$APP\") | .spec.containers[0].image == \"nginx:1.28\" and .status.containerStatuses[0].ready] == [true, true]"
check 'Both pods run nginx:1.28' '두 파드가 모두 nginx:1.28을 실행합니다'
