set -e
kubectl create configmap "$APP" --from-literal=start='[ -n "$QUEUE" ] || { echo "QUEUE is not set" >&2; exit 1; }; echo "reading $QUEUE"; sleep infinity'
kubectl create deployment "$APP" --image=busybox --replicas=0 -- sh /app/start
kubectl patch deployment "$APP" -p '{"spec":{"replicas":1,"strategy":{"type":"Recreate","rollingUpdate":null},"template":{"spec":{"terminationGracePeriodSeconds":1,"volumes":[{"name":"app","configMap":{"name":"{{APP}}"}}],"containers":[{"name":"busybox","env":[{"name":"QUEUE","value":"orders"}],"volumeMounts":[{"name":"app","mountPath":"/app"}]}]}}}}'
kubectl rollout status deployment "$APP"
