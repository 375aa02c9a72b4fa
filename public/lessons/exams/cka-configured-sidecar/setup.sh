set -e
kubectl create namespace "$NS"

mkdir -p /opt/shipper
printf 'token-%s' "$SEED" > /opt/shipper/api-token.txt
cat > /opt/shipper/ship.sh <<'EOF'
#!/bin/sh
[ -s /etc/shipper/token ] || { echo 'no token in /etc/shipper/token'; exit 1; }
[ -n "$SITE" ] || { echo 'SITE is not set'; exit 1; }
while true; do
  [ -f /input/audit.log ] && echo "$SITE: $(tail -n 1 /input/audit.log)"
  sleep 5
done
EOF
add_echo billing
add_deployment payments 1 'containers: [{name: app, image: busybox, command: [sh, -c, "mkdir -p /var/audit; while true; do echo payment accepted >> /var/audit/audit.log; sleep 5; done"]}]'
await_deployments
