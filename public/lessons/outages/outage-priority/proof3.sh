sleep 30
kubectl get pods -l job-name=report | grep -q Pending
check "The report's replacements wait"
