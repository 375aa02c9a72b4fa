sudo -i
cd /opt/build/menu
sed -i 's|COPY \. |COPY public/ |' Dockerfile
podman build --label team={{NS}} -t registry.example.com/{{NS}}/menu:{{TAG}} .
podman login -u builder -p practice registry.example.com
podman push registry.example.com/{{NS}}/menu:{{TAG}}
kubectl -n {{NS}} set image deployment/menu web=registry.example.com/{{NS}}/menu:{{TAG}}
