# Without -c, kubectl chooses the first container, which is sync.
ran_ok 'exec( .*(-c|--container)[= ]?sync .*| +(-it +)?\S+ +-- .*)(localhost|127\.0\.0\.1)'
check 'Send a request from inside sync' 'sync 안에서 요청을 보냅니다'
