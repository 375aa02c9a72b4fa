kubectl get configmap two-of-three --request-timeout=5s
check 'The API responds, and nothing is lost' 'API가 응답하고 잃은 데이터가 없습니다'
