kubectl logs "deployment/$APP" | grep -q 'reading orders'
check 'The application reads orders' '애플리케이션이 orders를 읽고 있습니다'
kubectl get configmap "$APP" -o yaml | grep -q 'QUEUE is not set'
check 'The ConfigMap is unchanged' '컨피그맵이 변경되지 않았습니다' 0
