leads() { ssh "control-plane-$1" 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key endpoint status' | grep -c ', true,'; }
[ $(($(leads 1) + $(leads 2))) = 1 ]
check 'Only one member leads'
