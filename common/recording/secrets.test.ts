import { expect, it } from 'vitest'
import { credentialValues, withoutCredentials } from './credentials.ts'
import { isPasswordPrompt, maskOf, maskOutput, secretMask, secretsIn, withSecretsOf } from './secrets.ts'

it.each([
  ['madeup4711\n', 'web/botmadeup4711/send', 'web/bot••••/send'],
  ['MadeUp4711', 'madeup4711.example.com', '••••.example.com'],
  ['p@ss (word)', 'web/p%40ss%20(word)', 'web/••••'],
  ['https://hooks.example/T01/B02?wait=1', 'hooks.example/T01/B02?…', 'hooks.example/••••?…'],
  ['A=1\r\nTOKEN="madeup4711"\r\n', 'web/1/madeup4711', 'web/1/••••'],
  ['pass', 'web/pass/compass', 'web/••••/compass'],
  ['5432', 'db:5432', 'db:5432'],
  ['postgres', 'postgres:5432', 'postgres:5432'],
  ['postgres.default.svc', 'postgres.default.svc:5432', 'postgres.default.svc:5432'],
  ['', 'web', 'web'],
  ['shop', 'shop-7d9f cluster-shop me:shop', 'shop-7d9f cluster-shop me:••••'],
  ['postgres://app:madeup4711@db/app', 'login with madeup4711', 'login with ••••'],
  ['made-up-and-long', 'got made-up-an…', 'got ••••…'],
  [btoa('madeup4711'), 'got madeup4711', 'got ••••'],
  [
    '{\n\t"auths": {\n\t\t"a.io": {\n\t\t\t"auth": "madeup4711"\n}}}',
    '"auths": { "a.io": { "auth": "madeup4711"',
    '"auths": { "a.io": { "auth": "••••"',
  ],
  ['{"key":"madeup4711"}', `madeup4711 ${btoa('{"key":"madeup4711"}')}`, '•••• ••••'],
  ['database:\n  key: madeup4711\n', 'database:\n  key: madeup4711', 'database:\n  key: ••••'],
  ['[client]\nkey = "madeup4711"\n', '[client]\nkey = "madeup4711"', '[client]\nkey = "••••"'],
  ['made-up-1\nmadeup4711==\n', 'made-up-1\nmadeup4711==', '••••\n••••'],
  ['madeup4711', `key: ${btoa('madeup4711')}`, 'key: ••••'],
  ['madeup4711', `"auth": "${btoa('me:madeup4711')}"`, '"auth": "••••"'],
  ['madeup4711', btoa(`{"auth":"${btoa('me:madeup4711')}"}`), '••••'],
  ['madeup4711', `ContainerCreating ${btoa('harmless text')}`, `ContainerCreating ${btoa('harmless text')}`],
])('with the value %j, draws %s as %s', (value, text, drawn) => {
  expect(secretMask([value], new Set(['postgres']))(text)).toBe(drawn)
})

it.each([
  'docker login -u me -p VALUE localhost:5000',
  'echo VALUE | docker login -u me --password-stdin',
  'kubectl create secret generic db --from-literal=key=VALUE -n shop',
  'kubectl create secret docker-registry pull --docker-password VALUE',
  'kubectl run db --image=mysql --env MYSQL_ROOT_PASSWORD=VALUE',
  'helm install db bitnami/mysql --set auth.rootPassword=VALUE',
  'kubectl exec db -- mysql -uroot -pVALUE -e "show databases"',
  'redis-cli -h cache -a VALUE ping',
  'htpasswd -Bbn me VALUE > auth',
  'curl -u me:VALUE web',
  'curl -H "Authorization: Bearer VALUE" web',
  'git clone https://me:VALUE@example.org/a.git',
  'stringData:\n  password: VALUE\n',
  'env:\n- name: MYSQL_PASSWORD\n  value: VALUE\n',
  'env:\n- value: VALUE\n  name: DB_PASS\n',
  'env: [{ name: API_TOKEN, value: VALUE }]',
  'data:\n  AWS_SECRET_ACCESS_KEY: VALUE\n',
  '[client]\npassword = VALUE\n',
  'ENV MYSQL_PASSWORD VALUE',
  '<password>VALUE</password>',
  'kubectl create -n shop secret generic db --from-literal=key=VALUE',
  "CREATE USER app WITH PASSWORD 'VALUE';",
  "create role app\n  password 'VALUE' login;",
  `psql -c "ALTER ROLE app ENCRYPTED PASSWORD 'VALUE'"`,
  String.raw`psql -c 'ALTER USER app PASSWORD '\''VALUE'\'''`,
  "CREATE USER 'app'@'%' IDENTIFIED BY 'VALUE';",
  `mysql -e 'ALTER USER app IDENTIFIED WITH caching_sha2_password BY "VALUE"'`,
  "SET PASSWORD FOR 'app'@'%' = 'VALUE';",
  'mysqladmin -u root password VALUE',
  'AUTH VALUE\n',
  'auth app VALUE',
  'kubectl exec cache -- redis-cli auth VALUE',
  'echo "AUTH VALUE" | redis-cli',
  'CONFIG SET requirepass VALUE',
  'args: ["--requirepass", "VALUE"]',
  'ACL SETUSER app on >VALUE ~* +@all',
  'db.createUser({ user: "app", pwd: "VALUE", roles: [] })',
  String.raw`mongosh --eval "db.createUser({user: \"app\", pwd: \"VALUE\"})"`,
  "db.auth('app', 'VALUE')",
  'echo -n VALUE | base64',
  "printf '%s' 'VALUE' | base64 -w0",
  'base64 -d <<< VALUE',
  'redis://:VALUE@cache',
  'args: [--password, VALUE]',
  'args:\n- --token\n- VALUE\n',
  'command: [mysql, -uroot, -pVALUE, -e, select 1]',
  '"command":["redis-cli","-a","VALUE","ping"]',
  'command:\n  - mysqladmin\n  - ping\n  - "-pVALUE"\n',
  'command: [redis-cli]\nargs:\n- -a\n- VALUE\n',
  'CMD ["curl", "-u", "me:VALUE", "web"]',
  'httpHeaders: [{name: Authorization, value: Bearer VALUE}]',
  'httpHeaders:\n- name: Authorization\n  value: "Basic VALUE"\n',
  '{"name":"Authorization","value":"Bearer VALUE"}',
  'proxy_set_header Authorization "Bearer VALUE";',
  'DSN: root:VALUE@tcp(db:3306)/shop',
  'https://hooks.slack.com/services/T01/B02/VALUE',
  "define('DB_PASSWORD', 'VALUE');",
  "['password' => 'VALUE']",
  'NEO4J_AUTH=neo4j/VALUE',
  '- name: NEO4J_AUTH\n  value: neo4j/VALUE\n',
  'Jwt__Key: VALUE',
  'APP_KEY=VALUE',
  'SECRET_KEY_BASE=VALUE',
  'RABBITMQ_ERLANG_COOKIE: VALUE',
  'helm install db ./db --set auth.password=VALUE,replicas=2',
  'kubectl create secret generic db --from-literal="key=VALUE"',
  'curl -H "X-Api-Key: VALUE" web',
  'kubeadm join --certificate-key VALUE',
  '    client-key-data: VALUE\n',
  'clientSecret: VALUE # of the app\n',
  'auth: {user: app, password: VALUE}',
  '{"access_token": "VALUE"}',
  'apiKey: |\n  VALUE\nother: 1\n',
  'kind: Secret\nstringData:\n  dsn: "VALUE"\n---\nkind: ConfigMap\ndata:\n  color: blue\n',
  '{"kind":"Secret","data":{"dsn":"VALUE"}}',
  "INSERT INTO users (name, password) VALUES ('a, (b)', 'VALUE'), ('c', crypt('VALUE', gen_salt('bf')));",
  `psql -c "CREATE TABLE t (n numeric(4,2), api_key text); INSERT INTO t VALUES (1, 'VALUE')"`,
  "UPDATE users SET token = 'VALUE' WHERE name = 'ann';",
  'name\tpassword\nann\tVALUE\n',
  ' password \n----------\n VALUE\n(1 row)\n',
  '-[ RECORD 1 ]---\nname     | ann\npassword | VALUE\n',
  '-----BEGIN RSA PRIVATE KEY-----\nVALUE\n-----END RSA PRIVATE KEY-----\n',
  '-----BEGIN PRIVATE KEY-----\nVALUE\n',
  'VALUE\n-----END PRIVATE KEY-----\n',
  'Server=db;User Id=sa;Pwd=VALUE;',
  'spring.mail.password:VALUE\n',
  '[OUTPUT]\n    HTTP_User me\n    HTTP_Passwd VALUE\n',
  'machine example.org login me password VALUE',
  'machine example.org\n  login me\n  password VALUE\n',
  'proxy_set_header X-Api-Key VALUE;',
  "CREATE LOGIN app WITH PASSWORD = N'VALUE';",
  'CREATE USER app IDENTIFIED BY VALUE;',
  '{"Jwt": {"Issuer": "me", "Key": "VALUE"}, "Cache": {"Key": "other"}}',
  '{\n  "JwtSettings": {\n    "Secret": "VALUE"\n  }\n}',
  'app:\n  jwt:\n    ref:\n      key: other\n\n    secret: VALUE\n  key: other\n',
  'api-keys:\n- VALUE\n- VALUE\nhosts:\n- other\n',
  '{"tokens": ["VALUE", "VALUE"], "hosts": ["other"]}',
  '<property name="hibernate.connection.password">VALUE</property>',
  '<add key="Smtp:Password" value="VALUE"/>',
  '<name>fs.s3a.secret.key</name>\n<value>VALUE</value>',
  '{"type":"password","value":"VALUE"}',
  `password: \${DB_PASSWORD:VALUE}`,
  `echo "\${DB_PASSWORD:-VALUE}"`,
  'db:5432:shop:app:VALUE\n',
  '"app" "VALUE"\n',
  'user app on >VALUE ~* +@all',
  'sentinel auth-pass primary VALUE',
  'stats auth admin:VALUE',
  'accesskeysecret: VALUE\nencodedkey: VALUE\ncryptoKey: VALUE\n',
  'jdbc:oracle:thin:app/VALUE@db:1521/shop',
  'mc alias set local http://minio:9000 me VALUE',
  'rabbitmqctl add_user app VALUE',
  'sqlcmd -S db -U sa -P VALUE',
  'echo VALUE | htpasswd -BinC 10 admin',
  'htpasswd -C 10 -Bbn me VALUE',
])('finds the credential of %j', (text) => {
  expect([...new Set(credentialValues(text))]).toEqual(['VALUE'])
  expect(withoutCredentials(text)).toBe(text.replace(/VALUE(?!S)/g, '••••'))
})

it.each([
  'docker run -p 80:80 nginx',
  'docker login -u me --password-stdin < file',
  'kubectl create configmap settings --from-literal=color=blue',
  'kubectl exec -it db -- mysql -p shop',
  'kubectl port-forward svc/mysql 3306 && kubectl logs mysql-0 -p',
  'TOKEN=$(kubectl create token default); curl -H "Authorization: Bearer $TOKEN" api',
  'htpasswd -c auth me',
  'automountServiceAccountToken: false\nsecretName: db\n',
  'password:  12 bytes',
  '- name: DB_PASSWORD\n  valueFrom:\n    secretKeyRef: { name: db-password, key: root }\n',
  '- name: MYSQL_ALLOW_EMPTY_PASSWORD\n  value: "yes"\n',
  '- name: DB_PASSWORD\n  value: $(OTHER)\n',
  '- name: PASSWORD_FILE\n  value: /run/db\n',
  'kubectl auth can-i list',
  'names: [auth, api]',
  'command: [redis-cli, -a, $(REDIS_PASSWORD), -p, "6380"]',
  'postgres://app:$(PASSWORD)@db postgres://app:$PASSWORD@db postgres://app:x$(REST)@db',
  'root:$(PASSWORD)@tcp(db:3306)/shop',
  'NEO4J_AUTH=none ROUTING_KEY=orders URL_AUTH=auth:8080/login',
  'auth   Active   5m',
  'echo "auth failed"',
  "grep password 'notes.txt'",
  'read -p "Password: " answer; echo "done"',
  `psql -c "ALTER USER app PASSWORD '$NEW'"`,
  'CONFIG GET requirepass',
  'existingSecret: db-login\nsecret: db-login\nimagePullSecrets: [{name: pull}]\n',
  'serviceAccountToken: {path: token}\nprivateKey: /etc/tls/key.pem\n',
  'client-key-data: DATA+OMITTED\ntoken: REDACTED\n',
  'kubectl get secret db -o jsonpath={.data.password} | base64 -d',
  'echo "$VALUE" | base64',
  'cat password | wc\nls | wc',
  "INSERT INTO users (name, role) VALUES ('ann', 'password');",
  'kind: Certificate\nspec:\n  ref:\n    kind: Secret\ndata:\n  color: blue\n',
  '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n',
  'PWD=/home/user bypass=on MYSQL_ALLOW_EMPTY_PASSWORD=1',
  'db.createUser({ user: "app", pwd: passwordPrompt() })',
  'htpasswd -Bc auth me',
  "ALTER USER app WITH PASSWORD :'pgpass';",
  'existingSecretKey: JOB_SECRET\nexistingSecretSecretKey: "key"\n',
  'cd /app; PWD=/app',
  'CREATE TABLE users (\n  password TEXT\n);\nCREATE TABLE keys (\n  old_password varchar(80),\n  password bytea\n)',
  'Password changed\npassword required\n',
  'CREATE USER app IDENTIFIED BY RANDOM PASSWORD;',
  `echo \${TOKEN:0:5} \${TOKEN:?unset} \${TOKEN:+set} \${TOKEN:-} \${TOKEN:-$OTHER}`,
  'jwt:\n  secret:\n    name: db\n    key: root\n',
  'tokens:\n- name: first\n  path: one\n',
  'proxy_set_header X-Api-Key $http_key;',
  'app:x:1000:1000:App:/home/app:/bin/sh\nfd00:1234:ab:cd:1\n',
])('leaves %j as it is', (text) => {
  expect(withoutCredentials(text)).toBe(text)
})

it.each([
  ['Password: ', true],
  ['Enter password: ', true],
  ['Re-type new password: ', true],
  ['Password for user postgres: ', true],
  ['Type password of root again for confirmation: ', true],
  ['Destination Password: ', true],
  ['Username: ', false],
  ['mysql> ', false],
  ['WARNING! Your password will be stored unencrypted in: ', false],
])('%j is a password prompt: %s', (line, expected) => {
  expect(isPasswordPrompt(line)).toBe(expected)
})

it.each([
  ['mongodb://root:p@ss@db:27017/?appName=a@b', 'mongodb://root:••••@db:27017/?appName=a@b'],
  ['postgres://app:pa$$word@db', 'postgres://app:••••@db'],
  [`https://${'0a'.repeat(16)}@o1.ingest.sentry.io/1`, 'https://••••@o1.ingest.sentry.io/1'],
  [`hash: "$2a$10$${'a./B'.repeat(13)}c"`, 'hash: "••••"'],
  [`me:$apr1$salt$${'a/'.repeat(11)}\n`, 'me:••••\n'],
  [`me:{SHA}${'a/b'.repeat(9)}=`, 'me:••••'],
  ['[redis-cli, -a, "two words", ping]', '[redis-cli, -a, "••••", ping]'],
])('masks the whole credential of %s', (text, masked) => {
  expect(withoutCredentials(text)).toBe(masked)
})

it('masks a variable’s value in JSON', () => {
  const env = (value: string) => ({ env: [{ name: 'DB_PASSWORD', value }] })
  for (const indent of [0, 2])
    expect(secretMask([])(JSON.stringify(env('madeup4711'), null, indent))).toBe(
      JSON.stringify(env('••••'), null, indent),
    )
})

it('masks a value that is printed in parts', () => {
  const parts = ['made', 'up4711\n', 'next\n'].map((text, atMs) => ({ atMs, text }))
  expect(maskOutput(parts, secretMask(['madeup4711']))).toEqual([
    { atMs: 1, text: '••••\n' },
    { atMs: 2, text: 'next\n' },
  ])
})

it('masks tokens, and a private key in base64, by their form', () => {
  const key = btoa(`-----BEGIN PRIVATE KEY-----\n${'MIIE'.repeat(16)}\n-----END PRIVATE KEY-----\n`)
  for (const text of ['eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJhIn0.c2ln', 'abcdef.0123456789abcdef', key])
    expect(secretMask([])(`got ${text}.`)).toBe('got ••••.')
  expect(secretMask([])(key.replace(/.{76}/g, '$&\n')).trim()).toBe('••••')
})

it('masks a column of a result that is printed line by line, and keeps it aligned', () => {
  const table = (cell: string) => [
    '+--+\n',
    '| password | id |\n',
    '+--+\n',
    `| ${cell} |  1 |\n`,
    '+--+\n',
    '1 row in set\n',
  ]
  const timed = (lines: string[]) => lines.map((text, atMs) => ({ atMs, text }))
  expect(maskOutput(timed(table('madeup47')), secretMask([]))).toEqual(timed(table('••••    ')))
})

it('masks what was piped to or from base64, unless it is a certificate or an error', () => {
  const certificate = btoa('-----BEGIN CERTIFICATE-----\nMIIB\n')
  const commands = [
    { line: 'cat note | base64', output: `${btoa('madeup4711')}\n` },
    { line: 'cat other | base64 -d; echo', output: 'madeup0815\nbase64: invalid input\n' },
    { line: 'base64 ca.crt', output: certificate },
    { line: 'cat site | base64 -d | wc -c', output: '123456\n' },
  ]
  const kept = `base64: invalid input ${certificate} 123456`
  expect(maskOf(withSecretsOf({ values: [], names: [] }, commands))(`madeup4711 madeup0815 ${kept}`)).toBe(
    `•••• •••• ${kept}`,
  )
})

it.each([
  [['CREATE TABLE t (n int, password text);', String.raw`\dt`, "INSERT INTO t VALUES (1, 'madeup4711');"]],
  [['insert', 'into', 't (n, password) values', "(1, 'madeup4711');"]],
])('finds an inserted password once its statement has been typed: %j', (lines) => {
  const inputs = lines.map((text, atMs) => ({ atMs, type: 'stdin' as const, text }))
  expect(secretsIn(inputs.slice(0, -1))).toEqual([])
  expect(secretsIn(inputs)).toEqual(['madeup4711'])
})
