sudo -i
cd /opt/build/menu
echo 'LABEL team={{NS}}' >> Dockerfile
podman build -f Dockerfile -t menu public
podman tag menu registry.example.com/{{NS}}/menu:{{TAG}}
podman push --creds builder:practice registry.example.com/{{NS}}/menu:{{TAG}}
kubectl -n {{NS}} set image deployment/menu '*=registry.example.com/{{NS}}/menu:{{TAG}}'
