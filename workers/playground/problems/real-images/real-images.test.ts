import { expect, it } from 'vitest'
import { factsOf } from '#workers/well-known/image-facts.ts'
import { loopbackSetting } from '#workers/well-known/loopback-setting.ts'
import { runsAsRoot } from '../official-images.ts'
import { accountsOf, loginFault, loginsIn } from './database-logins.ts'
import { strictDataDirectory } from './disk-root.ts'

const variables = (text: string) => new Map(text.split(' ').map((one) => one.split('=') as [string, string]))

it.each([
  ['flask run', 'A=1', 'flask run'],
  ['uvicorn main:app --port 80', 'A=1', 'uvicorn'],
  ['python manage.py runserver 8000', 'A=1', 'manage.py runserver'],
  ['', 'ASPNETCORE_URLS=http://localhost:80', 'ASPNETCORE_URLS=http://localhost:80'],
  ['flask run', 'FLASK_RUN_HOST=0.0.0.0', undefined],
  ['python manage.py runserver 0:8000', 'A=1', undefined],
  ['worker --host localhost', 'DB_HOST=localhost', undefined],
])('finds what binds "%s" with %s to the loopback address', (line, given, setting) =>
  expect(loopbackSetting(line, variables(given))).toBe(setting),
)

it.each([
  ['postgres', 'POSTGRES_PASSWORD=a', 'DB_HOST=db DB_USER=app', 'user'],
  ['postgres', 'POSTGRES_PASSWORD=a', 'URL=postgres://postgres:b@db:5432', 'password'],
  ['mysql', 'MYSQL_ROOT_PASSWORD=a', 'DATASOURCE_URL=jdbc:mysql://db/shop DATASOURCE_USERNAME=root', 'database'],
  ['postgres', 'POSTGRES_USER=app POSTGRES_PASSWORD=a', 'DATABASE_URL=postgresql://app:a@db/app', undefined],
  ['postgres', 'POSTGRES_HOST_AUTH_METHOD=trust', 'PGHOST=db PGUSER=postgres PGPASSWORD=b', undefined],
  [
    'mariadb',
    'MYSQL_USER=a MARIADB_PASSWORD=b MYSQL_DATABASE=c',
    'DB_HOST=db:3306 DB_USER=a DB_PASS=b DB_NAME=c',
    undefined,
  ],
  ['mongo', 'A=1', 'MONGO_URL=mongodb://db/shop', undefined],
])('compares %s with %s to the login %s', (image, server, client, fault) => {
  const accounts = accountsOf(image, variables(server))
  expect(loginsIn(variables(client)).map((login) => (accounts ? loginFault(login, accounts) : 'unknown'))).toEqual([
    fault,
  ])
})

it.each([
  ['postgres:11.6-alpine', '', undefined, '/var/lib/postgresql/data'],
  ['postgres', '', '/pg', '/pg'],
  ['postgres:18', '', undefined, undefined],
  ['bitnami/postgresql:16', '', undefined, undefined],
  ['docker.io/library/mysql:5.7.44', '', undefined, '/var/lib/mysql'],
  ['mysql:5.7', '--ignore-db-dir=lost+found', undefined, undefined],
  ['mysql:5.6', '', undefined, undefined],
  ['mysql:8', '', undefined, undefined],
])('knows the directory that %s with "%s" and PGDATA=%s needs empty', (image, words, pgData, directory) =>
  expect(strictDataDirectory(image, words, pgData)).toBe(directory),
)

it.each([
  ['adminer:5', { ports: [8080] }],
  ['mirror.gcr.io/library/adminer:fastcgi', { ports: [9000] }],
  [`adminer@sha256:${'a'.repeat(64)}`, {}],
  ['wordpress:4.8-apache', { ports: [80] }],
  ['wordpress:cli', {}],
  ['quay.io/keycloak/keycloak:7.0.0', {}],
  ['quay.io/keycloak/keycloak:26.0', { ends: true }],
])('has the facts of the variant and version of %s', (image, facts) => expect(factsOf(image)).toEqual(facts))

it.each([
  ['mariadb:11', true],
  ['mariadb:11-ubi9', false],
  ['wordpress:cli', false],
  [`wordpress@sha256:${'a'.repeat(64)}`, false],
])('is certain that %s runs as root: %s', (image, isRoot) => expect(runsAsRoot(image)).toBe(isRoot))
