kubectl -n inventory get services
kubectl -n inventory apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1beta1
kind: ReferenceGrant
metadata: {name: stock}
spec:
  from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: "{{NS}}"}]
  to: [{group: "", kind: Service, name: stock}]
EOF
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: shop
spec:
  parentRefs:
    - name: public
  rules:
    - backendRefs:
        - name: home
          port: 80
    - matches:
        - path:
            type: PathPrefix
            value: /{{PREFIX}}
      filters:
        - type: URLRewrite
          urlRewrite:
            path:
              type: ReplacePrefixMatch
              replacePrefixMatch: /
      backendRefs:
        - name: stock
          namespace: inventory
          port: 8080
    - matches:
        - path:
            type: PathPrefix
            value: /blog
      filters:
        - type: RequestRedirect
          requestRedirect:
            hostname: blog.example.com
            statusCode: 301
EOF
