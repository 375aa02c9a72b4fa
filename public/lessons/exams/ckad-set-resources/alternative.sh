kubectl -n {{NS}} set resources deployment/resizer -c app --limits=memory={{LIMIT}}
kubectl -n {{NS}} set resources deployment/resizer -c app --requests=memory=128Mi,cpu={{CPU}}
