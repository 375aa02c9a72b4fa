kubectl -n edge get gateway shared -o jsonpath='{..allowedRoutes}{"\n"}'
kubectl label namespace {{NS}} edge-access=granted
kubectl -n {{NS}} apply -f - <<EOF
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: release}
spec:
  parentRefs: [{name: shared, namespace: edge}]
  hostnames: [app.example.com]
  rules:
    - matches:
        - path: {type: PathPrefix, value: /api}
          headers: [{name: X-Tester, value: "on"}]
      backendRefs: [{name: next, port: 80}]
    - matches: [{path: {type: PathPrefix, value: /api}}]
      backendRefs: [{name: current, port: 80}]
    - matches: [{path: {type: PathPrefix, value: /api}}]
      backendRefs:
        - {name: next, port: 80, weight: {{SHARE}} }
        - {name: current, port: 80, weight: $((100 - {{SHARE}})) }
    - backendRefs: [{name: pages, port: 80}]
EOF
