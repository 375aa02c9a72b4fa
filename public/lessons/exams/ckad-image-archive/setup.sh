set -e
shop='containers: [{name: app, image: "example/shop:1", ports: [{containerPort: 8080}]}]'

mkdir -p /opt/answers
kubectl create namespace "$NS"
add_deployment billing 1 "$shop"
apt-get update
apt-get install -y podman
mkdir -p /opt/build/report
cd /opt/build/report
echo 'echo "report $(cat /app/VERSION)"' > report.sh
echo 'not for customers' > signing.key
cat > Dockerfile <<'EOF'
FROM busybox:1.36 AS release
ARG APP_VERSION=dev
COPY . /app
RUN echo "$APP_VERSION" > /app/VERSION
CMD ["sh", "/app/report.sh"]

FROM release AS debug
ENV TRACE=1
CMD ["sh", "-x", "/app/report.sh"]
EOF
await_deployments billing
