kubectl -n {{NS}} expose deployment kiosk --type=NodePort --port=80 --target-port=8080
kubectl -n {{NS}} get service kiosk -o yaml | sed 's/nodePort: .*/nodePort: {{PORT}}/' | kubectl replace -f -
