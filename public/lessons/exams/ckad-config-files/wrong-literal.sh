kubectl -n {{NS}} create configmap portal-env --from-env-file=/opt/portal/portal.env
kubectl -n {{NS}} create configmap portal-notice --from-file=notice.txt=/opt/portal/notice-v2.txt
kubectl -n {{NS}} patch configmap portal-notice -p '{"immutable":true}'
kubectl -n {{NS}} patch deployment portal -p '{"spec":{"template":{"spec":{"volumes":[{"name":"n","configMap":{"name":"portal-notice"}}],"containers":[{"name":"nginx","env":[{"name":"REGION","value":"{{REGION}}"}],"envFrom":[{"configMapRef":{"name":"portal-env"}}],"volumeMounts":[{"name":"n","mountPath":"/usr/share/nginx/html/notice.txt","subPath":"notice.txt"}]}]}}}}'
sleep 20
