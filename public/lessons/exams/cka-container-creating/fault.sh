set -e
ssh worker-1 'rm /opt/cni/bin/bridge; cat > /etc/cni/net.d/05-trial.conflist' <<EOF
{"cniVersion": "1.0.0", "name": "trial", "plugins": [{"type": "$PLUGIN"}]}
EOF
sleep 6
add_app media 2 'nodeSelector: {kubernetes.io/hostname: worker-1}'
sleep 5
