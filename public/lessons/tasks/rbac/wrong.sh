kubectl -n {{NS}} create serviceaccount {{ACCOUNT}}
kubectl -n {{NS}} create rolebinding deploy --clusterrole=edit --serviceaccount={{NS}}:{{ACCOUNT}}
