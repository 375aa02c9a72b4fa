kubectl auth can-i list pods -n team --as=system:serviceaccount:team:default
check 'The account can list pods' '계정이 파드를 조회할 수 있습니다'
