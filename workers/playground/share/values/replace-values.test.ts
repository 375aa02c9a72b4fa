import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { mapCommand } from './map-command.ts'
import { mapFields } from './map-fields.ts'
import { mapFile } from './map-file.ts'
import { replaceValues, type ValueContext } from './replace-values.ts'

const object = (kind: string, name: string, fields = {}) => ({ apiVersion: 'v1', kind, metadata: { name }, ...fields })
const pod = (container = {}, volumes: unknown[] = []) =>
  object('Pod', 'shop-api', {
    spec: { containers: [{ name: 'app', image: 'example.com/api:1', ...container }], volumes },
  })
const cluster = [
  object('Service', 'db'),
  object('Service', 'kafka'),
  pod({ volumeMounts: [{ mountPath: '/bitnami/db' }] }),
]

function contextOf(objects: unknown[], more: Partial<ValueContext> = {}): ValueContext {
  const secrets = { values: [], names: [] }
  return {
    objects: [...cluster, ...objects] as never,
    secrets,
    samples: [],
    reportedWords: ['dbb'],
    released: [],
    ...more,
  }
}

function share<T>(objects: T[], more?: Partial<ValueContext>) {
  return replaceValues(objects, (all, visitor) => all.map((one) => mapFields(one, visitor)), contextOf(objects, more))
}

/** Placeholders are shown without their numbers. */
const plain = (text: string) =>
  text
    .replace(/hidden_\d+/g, '▒')
    .replace(/sample\d+/g, '█')
    .replace(/9000\d{4}/g, '#')

describe.each(['ConfigMap', 'Secret'])('an entry of a %s', (kind) => {
  const shared = (key: string, text: string) => {
    const [encode, decode] = kind === 'Secret' ? [btoa, atob] : [String, String]
    const { subject } = share([object(kind, 'settings', { data: { [key]: encode(text) } })])
    return plain(decode((subject[0] as never as { data: Record<string, string> }).data[key] ?? ''))
  }

  it.each([
    ...[
      'true',
      '8080',
      '0.25',
      '512Mi',
      '1h30m',
      '3600000',
      '1048576',
      'DEBUG',
      'v1.2.3',
      '*/5 * * * *',
      '10.96.0.0/12',
    ],
    ...['db', 'shop', 'example.com/api:1', '/bitnami/db/data', '/etc/ssl/ca.pem', '$(POD_NAME)', '-Xms256m -Xmx1g'],
    ...['db:5432', 'http://db/api/v1', 'kafka-0.kafka:9092,kafka-1.kafka:9092', 'http://prics:9000', 'localhost:80'],
    '-----BEGIN CERTIFICATE-----\nMIIBnew\n-----END CERTIFICATE-----\n',
  ])('keeps %j', (text) => {
    expect(shared('SETTING', text)).toBe(text)
  })

  it.each([
    ['kestrel', '▒'],
    ['ab', '▒'],
    ['739184', '#'],
    ['kestrel \n', '▒ \n'],
    ['p@ss:w0rd/x=y', '▒'],
    ['heron:4711', '▒'],
    ['correct horse battery', '▒'],
    ['-----kestrel', '▒'],
    ['/hooks/kestrel', '▒'],
    ['https://hooks.example.org/t/kestrel?sig=marlin', 'https://▒/▒/▒?sig=▒'],
    ['postgres://purser:kestrel@db:5432/ledger?sslmode=disable', 'postgres://▒:█@db:5432/▒?sslmode=disable'],
    ['Server=db;Uid=purser;Pin=kestrel', 'Server=db;Uid=▒;Pin=▒'],
    ['-Dpepper=kestrel -Xmx1g', '-Dpepper=▒ -Xmx1g'],
    ['DB_HOST=db\nexport SALT="marlin"\n# old: kestrel\nbWFybGlu==\n', 'DB_HOST=db\nexport SALT="▒"\n\n▒\n'],
    ['password: plover\npeers:\n  - osprey\n  - host: kafka\n', 'password: █\npeers:\n  - ▒\n  - host: kafka\n'],
    ['[peers]\npsk = egret\nserver api db:80 heron\n', '[peers]\npsk = ▒\nserver api db:80 ▒\n'],
    ['{"pin":739184,"to":["db","tern"]}', '{"pin":#,"to":["db","▒"]}'],
  ])('replaces %j', (text, expected) => {
    expect(shared('SETTING', text)).toBe(expected)
  })

  it('is not judged by its key, except that a mistaken host stays', () => {
    expect(['.env', 'passport', 'MONGODB', 'DB_HOST'].map((key) => shared(key, 'kestrel'))).toEqual([
      '▒',
      '▒',
      '▒',
      '▒',
    ])
    expect([shared('DB_HOST', 'dbb'), shared('PEPPER', 'dbb'), shared('password', '8080')]).toEqual(['dbb', '▒', '█'])
  })

  it('makes a login of a registry anew', () => {
    const [, auth = ''] = /"auth":"(.*?)"/.exec(shared('config', `{"auth":"${btoa('purser:dunlin')}"}`)) ?? []
    expect(plain(atob(auth))).toBe('▒:▒')
  })
})

it('lets no generated key through, whatever stands around it', () => {
  const pieces = fc.array(
    fc.constantFrom(...'db kafka-0 5432 http:// name -- - : = , ; @ / ? & " { } [ # $(A) .'.split(' '), ' ', '\n'),
    { maxLength: 6 },
  )
  fc.assert(
    fc.property(pieces, pieces, (before, after) => {
      const data = { SETTING: [...before, 'q7Zk2pXw', ...after].join('') }
      expect(JSON.stringify(share([object('ConfigMap', 'settings', { data })]).subject)).not.toContain('q7Zk2pXw')
    }),
    { seed: 1, numRuns: 300 },
  )
})

it('keeps equal values equal and different ones different, and shares a released one as written everywhere', () => {
  const env = (...values: string[]) => pod({ env: values.map((value, at) => ({ name: `V${at}`, value })) })
  const objects = [env('tern', 'ibis', 'tern', 'hidden_1')]
  expect(share(objects).subject).toEqual([env('hidden_2', 'hidden_3', 'hidden_2', 'hidden_1')])
  expect(share(objects, { released: ['tern'] }).subject).toEqual([env('tern', 'hidden_2', 'tern', 'hidden_1')])
  const all = share(objects, { released: 'all' })
  expect(all.subject).toEqual(objects)
  expect(all.values.replaced.map(({ value, places }) => [value, places.map(({ field }) => field)])).toEqual([
    ['tern', ['V0', 'V2']],
    ['ibis', ['V1']],
  ])
})

it('replaces the arguments of a stand-in, annotations and the fields of a custom resource', () => {
  const annotated = (note: string) => ({ annotations: { note, 'nginx.ingress.kubernetes.io/rewrite-target': '/$2' } })
  const objects = (word: string, pin: number) => [
    pod({ command: ['ledger'], args: ['--license', word, `--pepper=${word}`, '--port=80'] }),
    { apiVersion: 'example.com/v1', kind: 'Backup', metadata: annotated(word), spec: { to: [word], pin, of: 'db' } },
  ]
  expect(share(objects('tern', 739_184)).subject).toEqual(objects('hidden_1', 90_000_002))
})

it('lists a program, replaces a Secret in it too, and keeps a word that it depends on', () => {
  const volumes = [{ name: 'init', configMap: { name: 'init' } }]
  const objects = (user: string, note: string) => [
    pod(
      {
        image: 'postgres:17',
        volumeMounts: [{ name: 'init', mountPath: '/initdb' }],
        env: [{ name: 'A', value: 'ledger' }],
      },
      volumes,
    ),
    object('ConfigMap', 'init', { data: { 'a.sql': `GRANT ALL ON ledger TO ${user};`, 'notes.txt': note } }),
    object('Secret', 'login', { stringData: { user } }),
  ]
  const { subject, values } = share(objects('purser', 'tern'))
  expect(subject).toEqual(objects('hidden_1', 'hidden_2'))
  expect(values.programs).toEqual([
    { owner: 'ConfigMap init', field: 'a.sql', text: 'GRANT ALL ON ledger TO hidden_1;' },
  ])
})

it('renames no object whose name has a password as a word', () => {
  const objects = (password: string) => [pod({ env: [{ name: 'PASSWORD', value: password }] })]
  expect(share(objects('shop')).subject).toEqual(objects('sample01'))
})

describe('a file', () => {
  const shared = (name: string, text: string, more?: Partial<ValueContext>) =>
    plain(replaceValues(text, (own, visitor) => mapFile(name, own, visitor), contextOf([], more)).subject)
  const manifest = (comment: string, value: string, line: string) =>
    `${comment}apiVersion: v1\nkind: ConfigMap\nmetadata: {name: notes}\ndata:\n  a: &a ${value}\n  b: *a\n  c: |\n    port=80\n    ${line}\n  d: "on"\n`

  it('keeps its layout, and loses its comments unless they are released', () => {
    const text = manifest('# was: kestrel\n', 'tern', 'salt=ibis')
    expect(shared('a.yaml', text)).toBe(manifest('', '▒', 'salt=▒'))
    expect(shared('a.yaml', text, { released: ['#'] })).toBe(manifest('# was: kestrel\n', '▒', 'salt=▒'))
    expect(shared('a.yaml', text, { samples: [text] })).toBe(text)
  })

  it.each([
    ['.env', 'SALT=tern', 'SALT=▒'],
    ['chart/values.yaml', 'auth:\n  passcode: tern # old\n  port: 80\n', 'auth:\n  passcode: ▒\n  port: 80\n'],
    ['broken.yaml', 'kind: Pod\n salt: tern\n\t: [', 'kind: Pod\n salt: ▒\n\t: ['],
    [
      'kustomization.yaml',
      'resources: [a.yaml]\nsecretGenerator:\n- literals: [salt=tern]\n',
      'resources: [a.yaml]\nsecretGenerator:\n- literals: [salt=▒]\n',
    ],
    ['typo.yaml', 'kind: Secret\nstringdata: {salt: tern}\n', 'kind: Secret\nstringdata: {salt: ▒}\n'],
    ['typo.yaml', 'kind: Pod\nenv: [{name: A, vaule: tern}]\n', 'kind: Pod\nenv: [{name: A, vaule: ▒}]\n'],
    [
      'probe.yaml',
      'kind: Pod\nhttpGet: {path: "/up?sig=tern", port: 80}\n',
      'kind: Pod\nhttpGet: {path: "/up?sig=▒", port: 80}\n',
    ],
    ['run.sh', 'PASSWORD=tern psql ledger', 'PASSWORD=█ psql ledger'],
  ])('%s', (name, text, expected) => {
    expect(shared(name, text)).toBe(expected)
  })
})

describe('a command', () => {
  const shared = (line: string) => plain(replaceValues(line, mapCommand, contextOf([])).subject)

  it.each([
    `kubectl create secret generic a --from-literal=A=tern --from-literal 'b=tern ibis' --from-literal=c="tern"; ls`,
    'kubectl run a --image=acme/a:1 --env=A=tern --env "B=tern" --env=C=debug --annotations=note=tern',
    'kubectl set env deploy/a -l tier=gold A=tern \\\n  B=tern C- && kubectl label pod a tier=gold',
    "kubectl annotate ingress a note='tern' nginx.ingress.kubernetes.io/affinity=cookie",
    'helm install a ./a --set a.b=tern,service.type=NodePort,c[0]=tern --set-string d={tern,--insecure} --set-file e=notes',
    `kubectl patch cm a -p '{"data":{"a":"tern"}}'`,
    `kubectl patch deploy a -p '{"spec":{"containers":[{"name":"main","env":[{"name":"A","value":"tern"}]}]}}'`,
    'ssh worker-1 "docker run -e A=tern acme/a"; echo "done"',
  ])('loses the values of %s', (line) => {
    expect(shared(line)).toBe(line.replace(/tern( ibis)?/g, '▒'))
  })

  it.each([
    `kubectl create cm a --from-literal=a="$(cat notes)" --from-literal=b=pre$B --from-literal='c=' --from-file='d=notes'`,
    'kubectl wait deploy/a --for=condition=Available; kubectl set image deploy/a main=acme/a:2; kubectl taint node a b=gpu:NoSchedule',
    `kubectl patch svc a -p '{"spec": {"type": "ExternalName"}}' -o jsonpath='{.spec}'; sed -e a=tern`,
  ])('keeps %s', (line) => {
    expect(shared(line)).toBe(line)
  })
})
