kubectl get events --field-selector=reason=Unhealthy
kubectl patch deployment {{APP}} -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":{"httpGet":{"port":80,"path":"/"}}}]}}}}'
