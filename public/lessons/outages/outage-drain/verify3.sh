did 'delete pods default/shop\S+' 'delete pods default/shop\S+' || [ "$FAILED" -gt 0 ]
check 'You have run the command' '명령 실행'
[ "$FAILED" -gt 0 ] && [ "$RECENTLY_FAILED" = 0 ]
eventually 'The shop settles' '쇼핑몰 안정화'
fact failed "$FAILED" $FAILURE_CAUSES
