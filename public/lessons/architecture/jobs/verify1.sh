kubectl get deployment newsletter
check 'Create the Deployment' '디플로이먼트 만들기'
restarts=$(kubectl get pods -l app=newsletter -o jsonpath='{.items[0].status..restartCount}')
[ "${restarts:-0}" -ge 2 ]
eventually 'Watch what follows the exit' '종료한 뒤의 일 지켜보기'
