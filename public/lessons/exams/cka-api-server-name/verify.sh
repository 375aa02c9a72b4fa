trusted() { curl -sm 2 --cacert /var/tmp/.ca.crt --resolve "$1:6443:192.168.1.10" "https://$1:6443/livez"; }
[ "$(answer ca-expiry.txt | sed s/^notAfter=//)" = "$(openssl x509 -in /var/tmp/.ca.crt -noout -enddate | cut -d= -f2 | xargs)" ]
check "The answer has the CA's expiry date" '답안에 CA 만료일이 적혀 있습니다' 1
trusted_as_all() { for name in "$@"; do trusted "$name" || return 1; done; }
trusted_as_all "$NAME" control-plane kubernetes kubernetes.default{,.svc,.svc.cluster.local} 192.168.1.10 && curl -sm 2 --cacert /var/tmp/.ca.crt https://10.96.0.1/livez
check 'The served certificate is valid for the new and the current names' '제공되는 인증서가 새 이름과 기존 이름에 유효합니다' 4
kubectl -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' | yq '.apiServer.certSANs[]' | grep -xF "$NAME"
check 'The stored kubeadm configuration has the name' '저장된 kubeadm 설정에 이름이 있습니다' 2
cmp /etc/kubernetes/pki/ca.crt /var/tmp/.ca.crt
check 'The CA is unchanged' 'CA가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
