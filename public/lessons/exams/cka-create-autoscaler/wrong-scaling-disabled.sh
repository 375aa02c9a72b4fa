kubectl -n {{NS}} autoscale deployment search --min=2 --max={{MAX}} --cpu={{TARGET}}%
kubectl -n {{NS}} patch hpa search -p '{"spec":{"behavior":{"scaleUp":{"selectPolicy":"Disabled"}}}}'
