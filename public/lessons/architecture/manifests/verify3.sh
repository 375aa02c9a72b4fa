ran_ok 'get .*(-l|--selector).*(app=shop,env=test|env=test,app=shop)'
check 'You try the selector' '셀렉터를 써 봅니다'
