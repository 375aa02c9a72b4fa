NS=policy
sleep 5
available webhook; happened 0
k get pods | grep Pending; happened 1
[ -z "$(k get pods -o name)" ]; happened 2
! kubectl run good --image=nginx:1.27 --dry-run=server
check 'Other pods are refused too'
