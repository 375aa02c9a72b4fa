kubectl -n {{NS}} get pods -o custom-columns=NAME:metadata.name,PRIORITY:spec.priority
kubectl create priorityclass urgent --value=$(({{LOW}} + 250))
kubectl create priorityclass patient --value=$(({{LOW}} + 250)) --preemption-policy=Never
kubectl -n {{NS}} get deployment checkout -o yaml | yq '.spec.template.spec.priorityClassName = "urgent"' | kubectl replace -f -
