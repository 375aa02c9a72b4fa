sleep 120
ready=$(kubectl get node control-plane -o jsonpath='{.status.conditions[?(@.type=="Ready")].status} {..message}')
[[ $ready = False*cni* ]]
check 'The node stays NotReady without a CNI plugin'
