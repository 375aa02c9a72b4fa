kubectl -n {{NS}} get service edge -o yaml | yq '.spec.type = "NodePort" | .spec.externalTrafficPolicy = "Local" | .spec.ports[0].nodePort = {{PORT}}' | kubectl replace -f -
kubectl -n {{NS}} create service externalname rates --external-name=tariffs.pricing.svc.cluster.local
address=$(kubectl get node worker-2 -o jsonpath='{.status.addresses[?(@.type=="InternalIP")].address}')
kubectl -n {{NS}} apply -f - <<EOF
apiVersion: v1
kind: Service
metadata: {name: legacy}
spec:
  ports: [{name: http, port: 80, targetPort: 5678}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: legacy-1, labels: {kubernetes.io/service-name: legacy}}
addressType: IPv4
ports: [{name: http, port: 5678}]
endpoints: [{addresses: [$address]}]
EOF
