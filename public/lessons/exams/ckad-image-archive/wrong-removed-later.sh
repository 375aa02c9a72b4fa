sudo -i
cd /opt/build/report
sed -i '/^COPY /a RUN rm /app/signing.key' Dockerfile
sed -i '/^RUN echo/a USER 10001' Dockerfile
podman build --target release --build-arg APP_VERSION={{VERSION}} -t report:{{VERSION}} .
podman save --format oci-archive -o /opt/answers/report.tar report:{{VERSION}}
