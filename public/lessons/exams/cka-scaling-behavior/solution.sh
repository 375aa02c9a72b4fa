kubectl -n {{NS}} get hpa
kubectl -n {{NS}} delete hpa frontend
kubectl -n {{NS}} set resources deployment quotes -c proxy --requests=cpu=50m
kubectl -n {{NS}} apply -f - <<'EOF'
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: quotes
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: quotes
  minReplicas: 2
  maxReplicas: {{MAX}}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 65
  behavior:
    scaleDown:
      stabilizationWindowSeconds: {{WINDOW}}
      policies:
        - type: Pods
          value: 1
          periodSeconds: 60
EOF
