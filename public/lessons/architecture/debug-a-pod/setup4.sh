kubectl delete pod report --ignore-not-found
