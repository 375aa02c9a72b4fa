ran_ok 'delete po.*(shop|--all)\b' || [ "$FAILED" -gt 0 ]
check 'You have run the command' '명령을 실행합니다'
[ "$FAILED" -gt 0 ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The shop settles' '쇼핑몰이 안정됩니다'
