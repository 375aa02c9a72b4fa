did 'request shop\.production\S* 200 /break'
check 'You run the test' '테스트 실행'
[ "$FAILED" -gt 20 ]
eventually 'You watch the requests for a moment' '잠시 요청 지켜보기'
fact failed "$FAILED" "$FAILURE_CAUSES"
