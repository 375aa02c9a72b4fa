set -e
size=$(ssh worker-1 df -k / | awk 'NR == 2 { printf "%d", $4 - $2 * 0.04 }')
ssh worker-1 "cat > /etc/systemd/system/$UNIT.service" <<EOF
[Unit]
Description=Diagnostic capture
[Service]
ExecStart=/bin/bash -c 'while true; do test -e /var/spool/capture/dump.bin || fallocate -l ${size}K /var/spool/capture/dump.bin; sleep 5; done'
Restart=always
[Install]
WantedBy=multi-user.target
EOF
ssh worker-1 "systemctl daemon-reload; systemctl enable --now $UNIT"
kubectl wait node/worker-1 --for=condition=DiskPressure --timeout=1m
sleep 2
add_app reports 2 'nodeSelector: {kubernetes.io/hostname: worker-1}'
