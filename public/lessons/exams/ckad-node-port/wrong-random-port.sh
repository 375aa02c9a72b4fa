kubectl -n {{NS}} expose deployment kiosk --type=NodePort --port=80 --target-port=8080
