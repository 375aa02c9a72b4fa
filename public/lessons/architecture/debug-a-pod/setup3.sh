kubectl delete pod db --ignore-not-found
