[ "$FAILED" = 0 ]; happened 0
[ "$FAILED" -ge 50 ] && [ "$RECENTLY_FAILED" = 0 ]; happened 1
[ "$RECENTLY_SUCCEEDED" = 0 ]; happened 2
