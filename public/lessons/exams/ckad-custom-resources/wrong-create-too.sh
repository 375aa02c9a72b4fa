kubectl api-resources --api-group=backup.example.com -o name > /opt/answers/crds.txt
kubectl explain policies.spec --api-version=backup.example.com/v1beta2 --recursive
kubectl -n {{NS}} apply -f - <<EOF
apiVersion: backup.example.com/v1beta2
kind: Policy
metadata: {name: documents}
spec:
  frequency: Daily
  source: {claimName: documents}
  retentionHours: $(({{DAYS}} * 24))
EOF
kubectl -n {{NS}} create role auditor --verb=list,create --resource=policies.backup.example.com
kubectl -n {{NS}} create rolebinding auditor --role=auditor --serviceaccount={{NS}}:auditor
