kubectl -n {{NS}} run cache --image=nginx:1.27 --dry-run=client -o yaml > cache.yaml
sed -i '/^spec:/a\  nodeSelector: {disk: {{DISK}} }' cache.yaml
kubectl -n {{NS}} apply -f cache.yaml
