kubectl -n {{NS}} get pods -l app=booking -L controller-revision-hash
kubectl -n {{NS}} get statefulset booking -o jsonpath='{.status.currentRevision}' > /opt/answers/booking-revision.txt
kubectl -n {{NS}} rollout undo statefulset booking
kubectl -n {{NS}} delete pod booking-$(({{COUNT}} - 1))
kubectl -n {{NS}} rollout status statefulset booking
kubectl -n {{NS}} get statefulset booking -o yaml | sed "s/partition: 0/partition: $(({{COUNT}} - 1))/" | kubectl replace -f -
