kubectl get pods -l app=newsletter -o jsonpath='{..exitCode}' | grep -q '[1-9]'
mistake 'The program fails, but this step is about one that succeeds. Start the step again, and use its command.' '프로그램이 실패합니다. 이 단계는 성공하는 프로그램을 다루므로, 단계를 다시 시작하고 주어진 명령을 쓰세요.'
kubectl get deployment newsletter
check 'Create the Deployment' '디플로이먼트 만들기'
restarts=$(kubectl get pods -l app=newsletter -o jsonpath='{.items[0].status..restartCount}')
[ "${restarts:-0}" -ge 2 ]
eventually 'Watch what follows the exit' '종료한 뒤의 일 지켜보기'
fact restarts "$restarts" "$(kubectl get pods -l app=newsletter -o jsonpath='{.items[0]..lastState.terminated.exitCode}')"
