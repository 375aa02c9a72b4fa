kubectl -n {{NS}} delete service catalog
kubectl -n {{NS}} expose deployment catalog --port=80 --target-port=http
