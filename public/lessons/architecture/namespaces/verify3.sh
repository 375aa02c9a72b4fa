ran_ok 'production.*/break'
check 'You run the test' '테스트를 실행합니다'
[ "$FAILED" -gt 20 ]
eventually 'You watch the requests for a moment' '잠시 요청을 지켜봅니다'
