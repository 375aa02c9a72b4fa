import { expect, it } from 'vitest'
import { type KnownSecrets, replaceCredentials } from './replace-credentials.ts'

const replaced = <T>(subject: T, known?: KnownSecrets) => replaceCredentials(subject, known).subject

it.each([
  ['PASSWORD=kelp-71 mysql -pkelp-71; mysql -pkelp-72', 'PASSWORD=sample01 mysql -psample01; mysql -psample02'],
  ['--image=postgres --env=POSTGRES_PASSWORD=postgres', '--image=postgres --env=POSTGRES_PASSWORD=sample01'],
  ['password: name\nname: db', 'password: sample01\nname: db'],
  ["TOKEN='p@ss w'; psql postgres://app:p%40ss%20w@db/app", "TOKEN='sample01'; psql postgres://app:sample01@db/app"],
  ['TOKEN=kelp-71; curl web/kelp-71; echo sample01', 'TOKEN=sample02; curl web/sample02; echo sample01'],
  [
    'create secret generic db --from-literal=user=deckhand --from-literal=url=mysql://deckhand:kelp-71@db --from-literal=token=reef-42',
    'create secret generic db --from-literal=user=deckhand --from-literal=url=mysql://deckhand:sample01@db --from-literal=token=sample02',
  ],
  [
    `kind: Secret\ndata:\n  password: ${btoa('kelp-71\n')}\n  port: ${btoa('5432')}\n---\nPGPASSWORD=kelp-71`,
    `kind: Secret\ndata:\n  password: ${btoa('sample01\n')}\n  port: ${btoa('5432')}\n---\nPGPASSWORD=sample01`,
  ],
  [
    `htpasswd -b f me kelp-71; curl -H "Authorization: Basic ${btoa('me:kelp-71')}"`,
    `htpasswd -b f me sample01; curl -H "Authorization: Basic ${btoa('me:sample01')}"`,
  ],
  [`secret: ${btoa('\x96'.repeat(32))}`, `secret: sample01${'A'.repeat(35)}=`],
  ['kubeadm token create abcdef.0123456789abcdef', 'kubeadm token create 000001.sample01xxxxxxxx'],
  ['secretKeyRef: {name: db, key: password}', 'secretKeyRef: {name: db, key: password}'],
])('replaces the credentials of %j', (text, expected) => {
  expect(replaced(text, { isPublic: (value) => value === 'postgres' })).toBe(expected)
})

it('replaces the fields of objects, also in their last applied configuration', () => {
  const objects = (password: string, key: string) => {
    const secret = {
      kind: 'Secret',
      data: { host: btoa('tide'), token: btoa(key), url: btoa(`pg://a:${password}@tide`) },
    }
    const env = [
      { name: 'DB_PASSWORD', value: `${password} ` },
      { name: 'COLOR', value: 'blue' },
    ]
    return [
      { ...secret, applied: JSON.stringify(secret) },
      { env, secret: 'db', automountServiceAccountToken: false },
    ]
  }
  expect(replaced(objects('kelp-71', 'reef-42'))).toEqual(objects('sample02', 'sample01'))
})

it('replaces what only the other arguments or the name of a header give away', () => {
  const container = (first: string, second: string, third: string, fourth: string) => ({
    command: ['redis-cli'],
    args: ['-p', '6380', '-a', first],
    livenessProbe: { exec: { command: ['mysqladmin', 'ping', `-p${second}`] } },
    readinessProbe: { httpGet: { httpHeaders: [{ name: 'Authorization', value: `Bearer ${third}` }] } },
    env: [{ name: 'NEO4J_AUTH', value: `neo4j/${fourth}` }],
  })
  expect(replaced(container('admin', 'ab1', 'kelp-71', 'reef-42'))).toEqual(
    container('sample01', 'sample02', 'sample03', 'sample04'),
  )
})

it('replaces what only the name of a section or a list gives away', () => {
  const values = (first: string, second: string) => ({
    jwt: { key: first },
    apiKeys: [second],
    cache: { key: 'users' },
  })
  expect(replaced(values('kelp-71', 'reef-42'))).toEqual(values('sample01', 'sample02'))
})

it('keeps the references to a key that a chart names in a field such as secretKey', () => {
  const objects = (value: string, field: string) => [
    { kind: 'Secret', stringData: { JOB_SECRET: value } },
    { name: 'JOB_SECRET', valueFrom: { secretKeyRef: { name: 'jobs', key: 'JOB_SECRET' } } },
    { values: { existingSecretKey: 'JOB_SECRET', secretKey: field } },
  ]
  expect(replaced(objects('kelp-71', 'JOB_SECRET'), { isPublic: (value) => value === 'JOB_SECRET' })).toEqual(
    objects('sample01', 'sample02'),
  )
})

it('replaces a number in the field of a credential, and keeps a credential that is released', () => {
  const values = { password: 739_184, token: 'kelp-71', port: 5432 }
  expect(replaced(values, { released: new Set(['kelp-71']) })).toEqual({ ...values, password: 'sample01' })
})

it('replaces known values and answers that no field names', () => {
  expect(
    replaced(['echo reef-42 > key', 'ab\n', 'cd ab'], {
      recurring: new Map([['reef-42', 'hidden_1']]),
      answers: ['ab'],
    }),
  ).toEqual(['echo hidden_1 > key', 'sample01\n', 'cd ab'])
})
