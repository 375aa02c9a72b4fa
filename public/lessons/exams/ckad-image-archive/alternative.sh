sudo -i
cat > /opt/build/report/Dockerfile <<'EOF'
FROM busybox:1.36 AS release
COPY report.sh /app/
RUN echo {{VERSION}} > /app/VERSION
USER 10001:10001
CMD ["sh", "/app/report.sh"]
EOF
podman build -t localhost/report:{{VERSION}} /opt/build/report
podman save --format oci-archive report:{{VERSION}} > /opt/answers/report.tar
