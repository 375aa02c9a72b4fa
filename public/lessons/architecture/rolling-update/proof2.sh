[ "$FAILURE_CAUSES" = pod-terminating ]
check "Requests fail only at pods that have stopped: $FAILURE_CAUSES"
