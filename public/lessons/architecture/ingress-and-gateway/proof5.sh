[ "$FAILURE_CAUSES" = http-error ]
check "Only version 3 fails: $FAILURE_CAUSES"
