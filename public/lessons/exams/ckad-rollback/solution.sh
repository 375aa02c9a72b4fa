kubectl -n {{NS}} get pods -l app=booking -L controller-revision-hash
kubectl -n {{NS}} get statefulset booking -o jsonpath='{.status.currentRevision}' > /opt/answers/booking-revision.txt
kubectl -n {{NS}} rollout undo statefulset booking
kubectl -n {{NS}} delete pod booking-$(({{COUNT}} - 1))
kubectl -n {{NS}} patch statefulset booking -p "spec: {updateStrategy: {rollingUpdate: {partition: $(({{COUNT}} - 1))}}}"
