[ "$FAILED" = 0 ]; happened 0
# kube-proxy may lag by a second for each of three pods, at 20 requests a second.
[ "$FAILED" -gt 0 ] && [ "$FAILED" -lt 60 ] && [ "$FAILURE_CAUSES" = pod-terminating ]; happened 1
