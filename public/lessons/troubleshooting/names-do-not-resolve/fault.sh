{{#FAULT=replicas}}kubectl -n kube-system scale deployment coredns --replicas=0{{/FAULT}}
{{#FAULT=selector}}kubectl -n kube-system set selector service kube-dns k8s-app=coredns{{/FAULT}}
{{#FAULT=corefile}}kubectl -n kube-system get configmap coredns -o yaml | sed 's/kubernetes cluster.local/kubernetes cluster.locale/' | kubectl replace -f -
kubectl -n kube-system delete pods -l k8s-app=kube-dns{{/FAULT}}
sleep 30
