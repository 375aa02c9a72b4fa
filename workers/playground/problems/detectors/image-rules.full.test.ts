// Each rule that stops an image, beside valid twins: with a digest, a variant, an old tag, a newer tag than any known, and a mirror.
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { Recording } from '#workers/contract/recording.ts'
import { TestRun } from '../../saved/testing/test-run.ts'
import { findingsAfter, pod, reproduce } from '../causes/testing/reproduce.ts'

/** In an image, a final @ stands for a digest, and an initial ~ for a mirror. */
type Rule = { readonly fields: string; readonly valid?: string; readonly invalid?: string; readonly error?: string }

const passwords = '{name: POSTGRES_PASSWORD, value: a}, {name: MYSQL_ROOT_PASSWORD, value: a}'
const env = `env: [${passwords}]`
const mount = (path: string): string => `volumeMounts: [{name: data, mountPath: /var/lib/postgresql${path}}]`
const noCapabilities = 'capabilities: {drop: [ALL]}'
const probe = (shell: string): string =>
  `readinessProbe: {exec: {command: [${shell}, --eval, 'db.adminCommand("ping")']}}`

const rules: Readonly<Record<string, readonly Rule[]>> = {
  postgres: [
    {
      fields: `${env}, ${mount('/data')}`,
      valid: ':17.6@ @ :latest@ :17-alpine :bullseye :9.6 :17.20 ~:17',
      invalid: ':18.6@ :19',
      error: 'in 18+',
    },
    { fields: `${env}, ${mount('')}`, valid: ':18.6@ @ :18-alpine :18.0 :20 ~:18' },
    { fields: `${env}, ${mount('/18/docker')}`, valid: ':18.6@ @' },
    {
      fields: `${env}, ${mount('/data')}, securityContext: {runAsUser: 999}`,
      invalid: ':16',
      error: 'could not change permissions',
    },
    {
      fields: `env: [${passwords}, {name: PGDATA, value: /var/lib/postgresql/data/pg}], ${mount('/data')}, securityContext: {runAsUser: 70, ${noCapabilities}}`,
      valid: ':18.6@ :17-alpine :9.6 :20 ~:17',
    },
    {
      fields: mount('/data'),
      valid: '@ :11@ :11.6-alpine ~:9.6.2',
      invalid: ':17.6@',
      error: 'password is not specified',
    },
    {
      fields: `${env}, ${mount('/data')}, readinessProbe: {exec: {command: [sh, -c, 'test $(stat -c %u $PGDATA) = 70']}}`,
      valid: ':17-alpine',
    },
  ],
  mysql: [
    {
      fields: `${env}, args: [--default-authentication-plugin=mysql_native_password]`,
      valid: '@ :8@ :8-debian :5.7 :8.0.46 ~:8.3',
      invalid: ':8 :8.4@',
      error: 'unknown variable',
    },
    {
      fields: 'env: [{name: MYSQL_ROOT_PASSWORD, value: "a\\n"}]',
      valid: '@ :5.7.22 :8.0.17',
      invalid: ':5.7 :8.4',
      error: `unknown option '--"'`,
    },
    {
      fields: 'env: [{name: MYSQL_ROOT_PASSWORD, value: "a\\n"}, {name: MYSQL_RANDOM_ROOT_PASSWORD, value: "1"}]',
      valid: ':8.4',
    },
    { fields: `${env}, args: [--loose-query-cache-size=0]`, valid: ':27' },
    {
      fields: `${env}, command: [/entrypoint.sh, mysqld]`,
      valid: '@ :8-debian :5.7 :8.0.46 ~:8.0',
      invalid: ':8',
      error: 'no such file',
    },
    {
      fields: `command: [bash, -c, 'mysqld --initialize-insecure --user=mysql && touch /done && exec mysqld --user=mysql'], readinessProbe: {exec: {command: [sh, -c, 'test -e /done && mysql -e "select 1"']}}`,
      valid: '@ :8-debian :5.7 :27 ~:8.0',
    },
  ],
  mongo: [
    {
      fields: probe('mongo'),
      valid: '@ :latest@ :5-focal :3.6.5-jessie :5.0.33 ~:4.4',
      invalid: ':7',
      error: 'not found',
    },
    { fields: probe('mongosh'), valid: '@ :7@ :5-focal :9 ~:7', invalid: ':4.4', error: 'not found' },
  ],
  redis: [
    {
      fields: `securityContext: {${noCapabilities}}`,
      valid: '@ :7@ :8-alpine :9 ~:8',
      invalid: ':7.2.5',
      error: 'operation not permitted',
    },
    { fields: `securityContext: {runAsUser: 999, ${noCapabilities}}`, valid: ':7.2.5 :5' },
  ],
}

function imageOf(repository: string, short: string): string {
  const digest = Buffer.from(short).toString('hex').padEnd(64, '0')
  return `${short.startsWith('~') ? 'mirror.gcr.io/library/' : ''}${repository}${short.replace('~', '').replace('@', `@sha256:${digest}`)}`
}

it.each(Object.entries(rules))(
  'stops only the %s that would really stop',
  async (repository, own) => {
    const pods = own
      .flatMap(({ fields, valid, invalid, error }) => [
        ...(valid?.split(' ') ?? []).map((short) => ({ fields, short, error: undefined })),
        ...(invalid?.split(' ') ?? []).map((short) => ({ fields, short, error })),
      ])
      .map((one, index) => ({ ...one, name: `db${index}` }))
    const run = await TestRun.start(5)
    const documents = pods.map(({ name, short, fields }) =>
      pod(name, `image: "${imageOf(repository, short)}", ${fields}`, 'volumes: [{name: data, emptyDir: {}}]'),
    )
    await reproduce(run, 'twins', { documents })
    const problems = (await findingsAfter(run, 200)).filter(({ isWarning }) => !isWarning)
    const table = await run.sh('kubectl get pods')
    for (const { name, short, fields, error } of pods) {
      expect(new RegExp(`${name} +1/1 +Running +0 `).test(table), `${short} ${fields}`).toBe(!error)
      expect(problems.find(({ object }) => object.name === name) !== undefined, `${short} ${fields}`).toBe(
        Boolean(error),
      )
      if (error) expect(await run.sh(`kubectl logs ${name}; kubectl events --for pod/${name}`)).toContain(error)
    }
    if (repository !== 'postgres') return
    const valid = pods.filter(({ error }) => !error).map(({ name }) => name)
    const inEach = (command: string): string =>
      `for pod in ${valid.join(' ')}; do kubectl exec $pod -- ${command}; done`
    await run.sh(`${inEach(`sh -c 'psql -U postgres -c "create database kept"; kill 1'`)}; sleep 60`)
    expect(await run.sh('kubectl get pod db0')).toMatch(/Running +1 /)
    expect((await run.sh(inEach("psql -U postgres -d kept -Atc 'select 1'"))).split('\n')).toEqual(valid.map(() => '1'))
  },
  180_000,
)

it('fails runAsNonRoot only for an image that is known to run as root', async () => {
  const images = {
    known: 'nginx',
    newer: 'registry.k8s.io/pause:3.10',
    old: 'k8s.gcr.io/pause:3.6',
    unchecked: 'kicbase/echo-server:1.0',
  }
  const run = await TestRun.start(1)
  const documents = Object.entries(images).map(([name, image]) =>
    pod(name, `image: "${image}"`, 'securityContext: {runAsNonRoot: true}'),
  )
  await reproduce(run, 'users', { documents })
  const problems = (await findingsAfter(run, 60)).filter(({ isWarning }) => !isWarning)
  expect(problems.map(({ object }) => object.name)).toEqual(['known'])
  expect((await run.sh('kubectl get pods')).match(/^\w+(?= +1\/1)/gm)).toEqual(['newer', 'old', 'unchecked'])
})

it('keeps the rows of a checkpoint of 0.7.0 in a new pod, and checks a database that never had data', async () => {
  const run = await TestRun.restore(
    JSON.parse(readFileSync('e2e/released/218ec32/stopped-databases.json', 'utf8')) as Recording,
  )
  await run.sh(
    'kubectl delete pod -l app=maria; kubectl apply -f gone18.yaml; kubectl run new --image=mariadb:11; sleep 60',
  )
  expect(await run.sh('kubectl logs deployment/maria')).toContain('password option is not specified')
  expect(await run.sh("kubectl exec deploy/gone18 -- psql -U postgres -Atc 'select v from t'")).toBe('old')
  expect(await run.sh('kubectl logs new')).toContain('password option is not specified')
})
