[ "$RECENTLY_FAILED" -gt 0 ]
check 'The outage goes on'
