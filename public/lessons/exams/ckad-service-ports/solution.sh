kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: v1
kind: Service
metadata:
  name: meter
spec:
  selector:
    app: meter
  ports:
    - name: http
      port: 80
      targetPort: http
    - name: metrics
      port: 9090
      targetPort: stats
EOF
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: v1
kind: Service
metadata:
  name: meter-public
spec:
  type: NodePort
  sessionAffinity: ClientIP
  selector:
    app: meter
  ports:
    - port: 80
      targetPort: http
      nodePort: {{PORT}}
EOF
