[[ $(field deployment/orders '..image') =~ ^(docker.io/(library/)?)?mysql:8\.4$ ]]
check 'orders asks for mysql:8.4' 'orders가 mysql:8.4 요청'
holds deployment/orders 'any(.spec.template.spec.containers[0].env[]?; (.name | test("^MYSQL_(ROOT_PASSWORD|ALLOW_EMPTY_PASSWORD|RANDOM_ROOT_PASSWORD)$")) and (.value // .valueFrom // "") != "")' ||
  { [ -n "$(field deployment/orders ..envFrom)" ] && inside orders mysqladmin ping; }
check 'The program has what it needs to start' '프로그램의 시작에 필요한 것 갖추기'
# A container that is about to crash is ready for a moment, so ask the database.
rolled_out orders && inside orders mysqladmin ping
eventually 'Its pod runs, and the database responds' '파드 실행과 데이터베이스 응답'
