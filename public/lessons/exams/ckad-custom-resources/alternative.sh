kubectl get crds -o name | grep backup.example.com > /opt/answers/crds.txt
kubectl -n {{NS}} get policies.backup.example.com mail -o json | jq '.metadata = {name: "documents"} | .spec = {frequency: "Daily", source: {claimName: "documents"}, retentionHours: ({{DAYS}} * 24)}' | kubectl -n {{NS}} create -f -
kubectl create clusterrole backup-reader --verb=list --resource=policies.backup.example.com
kubectl -n {{NS}} create rolebinding auditor --clusterrole=backup-reader --serviceaccount={{NS}}:auditor
