ran_ok /break && [ "$FAILED" -gt 0 ]
check 'The pod is broken' '파드를 고장 냅니다'
[ "$FAILED" -gt 0 ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The shop recovers' '쇼핑몰이 복구됩니다'
