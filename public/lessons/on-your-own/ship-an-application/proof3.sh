[ "$FAILED" = 0 ]; happened 0
[ "$FAILED" -gt 0 ] && [ "$FAILED" -lt 10 ]; happened 1
[ "$FAILED" -ge 40 ]; happened 2
