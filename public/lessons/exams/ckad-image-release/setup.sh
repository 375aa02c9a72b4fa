set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

kubectl create namespace "$NS"
add_deployment menu 1 'containers: [{name: web, image: "nginx:1.29"}]'
add_deployment billing 1 "$shop"
k create service clusterip menu --tcp=80:80
apt-get update
apt-get install -y podman
mkdir -p /opt/build/menu/public
echo "Menu $TAG of $NS" > /opt/build/menu/public/index.html
printf 'FROM nginx:1.29\nCOPY . /usr/share/nginx/html/\n' > /opt/build/menu/Dockerfile
await_deployments
