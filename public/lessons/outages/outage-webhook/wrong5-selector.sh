kubectl patch mutatingwebhookconfiguration injector --type=json -p '[{"op":"replace","path":"/webhooks/0/namespaceSelector","value":{"matchLabels":{"mesh":"on"}}}]'
kubectl rollout restart -n mesh deploy/injector
kubectl rollout restart deploy/cart
