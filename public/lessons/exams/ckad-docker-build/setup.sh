set -e
apt-get update
apt-get install -y docker.io
mkdir -p /opt/answers /opt/build/greeter
cd /opt/build/greeter
echo 'echo hello from greeter' > greet.sh
cat > Dockerfile <<'EOF'
FROM busybox:1.36
COPY greet.sh /app/greet.sh
CMD ["sh", "/app/greet.sh"]
EOF
