pki=/etc/kubernetes/pki/etcd
etcdctl --cacert $pki/ca.crt --cert $pki/healthcheck-client.crt --key $pki/healthcheck-client.key --command-timeout=1s get "/registry/namespaces/$NS" --keys-only | grep "$NS"
check 'etcd serves the existing data' 'etcd가 기존 데이터를 제공합니다' 3
kubectl get --raw /readyz --request-timeout=2s && k get deployment billing --request-timeout=2s
check 'The API server is ready' 'API 서버가 준비되었습니다' 3
[ "$(answer flags.txt | xargs -n 1 | sed 's/^--//' | sort | xargs)" = "$(printf '%s\n' etcd-cafile "$FLAG" | sort | xargs)" ]
check 'The answer names both flags' '답안에 두 플래그가 적혀 있습니다' 2
[ "$(grep -E '^ *- .?--client-cert-auth' /etc/kubernetes/manifests/etcd.yaml | tail -n 1 | grep -c =true)" = 1 ]
check 'etcd requires client certificates' 'etcd가 클라이언트 인증서를 요구합니다' 0
curl -fsm 2 "$(cat /var/tmp/.billing-address)"
check 'billing responds' 'billing이 응답합니다' 0
grep -qE '^ *- .?--listen-client-urls=.*http://' /etc/kubernetes/manifests/etcd.yaml
extra_setting etcd 'also accepts clients without TLS' 'TLS를 쓰지 않는 클라이언트도 받아들입니다'
grep -qE '^ *- .?--authorization-mode=.*AlwaysAllow' /etc/kubernetes/manifests/kube-apiserver.yaml
extra_setting kube-apiserver 'authorizes every request' '모든 요청을 인가합니다'
