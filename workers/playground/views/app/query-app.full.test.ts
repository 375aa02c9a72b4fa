import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { AppModel } from '#workers/contract/view-models/app.ts'
import type { Projector } from '../../projection/projector.ts'
import { ViewState } from '../../projection/view-state.ts'
import { TestRun } from '../../saved/testing/test-run.ts'
import { ViewContext } from '../view-context.ts'
import { queryApp } from './query-app.ts'

const short = (id: string): string => id.replace('/default/', ' ')
const arrowsOf = ({ arrows }: AppModel): string[] =>
  arrows.map(({ from, type, to }) => `${short(from)} ${type} ${short(to)}`)

describe('the map of stored objects', () => {
  /** An object's UID is its name. */
  function mapOf(documents: readonly string[], subject = ''): AppModel | undefined {
    const shown = new ViewState()
    const namespaces = ['default', 'team', 'kube-system'].map((name) => `{kind: Namespace, metadata: {name: ${name}}}`)
    for (const document of parseAllDocuments([...namespaces, ...documents].join('\n---\n'))) {
      const { metadata, ...rest } = document.toJS() as KubeObject
      const { namespace = 'default', name } = metadata
      const uid = `${rest.kind}-${name}`
      const object = { ...rest, metadata: { ...metadata, namespace, uid } }
      shown.objects.set(uid, { object, record: 1, atMs: 0, group: '', resourceVersion: 1, root: uid })
      if (object.kind === 'Service') shown.services.set(`${namespace}/${name}`, uid)
    }
    const projector = { shown, history: { backwards: () => [] } } as unknown as Projector
    return queryApp(new ViewContext(projector, 0), subject)?.model
  }
  const workload = (name: string, app = name, container = '', metadata = ''): string =>
    `{kind: Deployment, metadata: {name: ${name}, ${metadata}}, spec: {template: {metadata: {labels: {app: ${app}}}, spec: {containers: [{name: c, ${container}}]}}}}`
  const service = (name: string, type = 'ClusterIP', namespace = 'default'): string =>
    `{kind: Service, metadata: {name: ${name}, namespace: ${namespace}}, spec: {type: ${type}, selector: {app: ${name}}, ports: [{port: 80}]}}`
  const ingress = '{kind: Ingress, metadata: {name: in}, spec: {defaultBackend: {service: {name: web}}}}'
  const route =
    '{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: r}, spec: {parentRefs: [{name: edge}], rules: [{backendRefs: [{name: web}]}]}}'
  const calls = (host: string): string => `env: [{name: URL, value: "http://${host}"}]`

  it.each<[string, string[], string[], string[]]>([
    ['a Service joins its one workload', [workload('web'), service('web')], ['Deployment web + web'], []],
    [
      'a Service of two workloads has its own card',
      [workload('stable', 'web'), workload('canary', 'web'), service('web')],
      ['Deployment canary', 'Deployment stable', 'Service web'],
      ['Service web route Deployment canary', 'Service web route Deployment stable'],
    ],
    ['so has one that selects nothing', [workload('wbe'), service('web')], ['Deployment wbe', 'Service web'], []],
    [
      'a load balancer is an entry, which callers inside bypass',
      [workload('web'), service('web', 'LoadBalancer'), workload('load', 'load', calls('web'))],
      ['Deployment load', 'Deployment web', 'LoadBalancer Service web'],
      ['Deployment load reference Deployment web', 'Service web route Deployment web'],
    ],
    [
      'a node port behind an Ingress is no entry',
      [workload('web'), service('web', 'NodePort'), ingress],
      ['Ingress in', 'Deployment web + web'],
      ['Ingress in route Deployment web'],
    ],
    [
      'hooks and finished pods are left out, and do not split a Service from its workload',
      [
        workload('web'),
        service('web'),
        '{kind: Pod, metadata: {name: done, labels: {app: web}}, spec: {containers: []}, status: {phase: Succeeded}}',
        '{kind: Pod, metadata: {name: test, labels: {app: web}, annotations: {helm.sh/hook: test}}, spec: {containers: []}}',
        workload('migrate', 'web', '', 'annotations: {helm.sh/hook: pre-install}').replace('Deployment', 'Job'),
      ],
      ['Deployment web + web'],
      [],
    ],
    [
      'an annotation states calls, and a typo in it shows',
      [
        workload('web', 'web', calls('cart'), 'annotations: {wheelhouse/calls: "cart:80, http://dv/x"}'),
        workload('cart'),
        service('cart'),
      ],
      ['Deployment cart + cart', 'Service dv?', 'Deployment web'],
      ['Deployment web call Deployment cart', 'Deployment web call Service dv'],
    ],
    ['a missing backend is drawn', [ingress], ['Ingress in', 'Service web?'], ['Ingress in route Service web']],
    [
      'a missing Gateway is drawn',
      [route, workload('web'), service('web')],
      ['Gateway edge?', 'Deployment web + web'],
      ['Gateway edge route Deployment web'],
    ],
    [
      'a workload has no arrow to itself',
      [workload('web', 'web', calls('web')), service('web')],
      ['Deployment web + web'],
      [],
    ],
    [
      'a short name stays in its namespace',
      [workload('a', 'a', calls('db')), workload('b', 'b', calls('db.team')), service('db', 'ClusterIP', 'team')],
      ['Deployment a', 'Deployment b', 'Service db'],
      ['Deployment b reference Service/team/db'],
    ],
    [
      'a custom resource is joined to what it owns',
      [
        '{kind: CustomResourceDefinition, metadata: {name: caches.example.com}, spec: {group: example.com, names: {kind: Cache}}}',
        '{apiVersion: example.com/v1, kind: Cache, metadata: {name: main}}',
        workload('redis', 'redis', '', 'ownerReferences: [{uid: Cache-main, controller: true}]'),
      ],
      ['Cache main', 'Deployment redis'],
      ['Cache main owner Deployment redis'],
    ],
    [
      'the cluster itself is left out',
      [workload('coredns', 'dns', '', 'namespace: kube-system'), service('kubernetes')],
      [],
      [],
    ],
  ])('%s', (_, documents, cards, arrows) => {
    const model = mapOf(documents) as AppModel
    expect(
      model.cards.map(({ caption, object, services }) =>
        [`${caption} ${object.name}${object.uid ? '' : '?'}`, ...services.map(({ name }) => name)].join(' + '),
      ),
    ).toEqual(cards)
    expect(arrowsOf(model)).toEqual(arrows)
    // Only a Service or an entry routes, and only a workload calls.
    for (const { from, type } of model.arrows)
      expect(model.cards.find(({ id }) => id === from)?.type).toMatch(
        type === 'route' ? /^(service|entry)$/ : type === 'owner' ? /^(custom|workload)$/ : /^workload$/,
      )
  })

  it('shows a hostPath as data only where a database keeps its data in it', () => {
    const withHostPath = (name: string, image: string): string =>
      workload(name, name, `image: ${image}, volumeMounts: [{name: d, mountPath: /data}]`).replace(
        'containers:',
        'volumes: [{name: d, hostPath: {path: /srv/d}}], containers:',
      )
    const { cards } = mapOf([withHostPath('agent', 'fluent-bit'), withHostPath('db', 'redis')]) as AppModel
    expect(cards.map(({ data = [] }) => data)).toEqual([[], [{ hostPath: '/srv/d', node: '' }]])
  })

  it("calls a StatefulSet's data temporary only if no claim template holds it", () => {
    const database = (name: string, mount: string, volumes = '') =>
      `{kind: StatefulSet, metadata: {name: ${name}}, spec: {volumeClaimTemplates: [{metadata: {name: d}}], template: {spec: {
        volumes: [${volumes}], containers: [{name: db, image: postgres, volumeMounts: [${mount}]}]}}}}`
    const mount = '{name: d, mountPath: /var/lib/postgresql/data}'
    const documents = [database('a', mount), database('b', mount, '{name: d, emptyDir: {}}'), database('c', '')]
    expect((mapOf(documents) as AppModel).cards.map(({ data = [] }) => data)).toEqual([[], [], [{ node: '' }]])
  })

  it('has a row for each required reference, and a badge for what governs the pods', () => {
    const [card] =
      mapOf([
        workload(
          'web',
          'web',
          'envFrom: [{configMapRef: {name: settings}}, {secretRef: {name: key}}, {secretRef: {name: extra, optional: true}}]',
        ),
        '{kind: ConfigMap, metadata: {name: settings}}',
        '{kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {scaleTargetRef: {kind: Deployment, name: web}, maxReplicas: 9}}',
        '{kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}}',
        '{kind: PodDisruptionBudget, metadata: {name: db}, spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}}',
        '{kind: NetworkPolicy, metadata: {name: all}, spec: {podSelector: {}}}',
      ])?.cards ?? []
    expect(card?.rows.map(({ kind, name, uid }) => `${kind} ${name}${uid ? '' : '?'}`)).toEqual([
      'ConfigMap settings',
      'Secret key?',
    ])
    expect(card?.badges.map(({ label }) => label)).toEqual(['replicas 1–9', 'minAvailable 2', ''])
  })

  it('shows one namespace if it is named and exists', () => {
    const documents = [workload('web'), workload('coredns', 'dns', '', 'namespace: kube-system')]
    expect(mapOf(documents, 'kube-system')?.cards.map(({ id }) => id)).toEqual(['Deployment/kube-system/coredns'])
    expect(mapOf(documents, 'absent')).toBeUndefined()
  })
})

describe('the map of a running application', () => {
  let run: TestRun
  const model = async () => (await run.api.view({ type: 'app', subject: '' })).content?.model as AppModel
  const callsOf = ({ calls }: AppModel): string[] =>
    calls
      .map(({ from, to, hasFailed }) =>
        `${from} ${hasFailed ? 'fails at' : 'calls'} ${to}`.replaceAll('Deployment/default/', ''),
      )
      .sort()
  const request = 'kubectl exec deploy/client -- wget -qO- -T 2 storefront'
  beforeAll(async () => {
    run = await TestRun.start(1)
    await run.sh(`kubectl apply -f - <<'END'\n${readFileSync('public/manifests/bookstore.yaml', 'utf8')}END
      kubectl create deployment client --image=busybox -- sleep 1d
      kubectl wait deployment --all --for=condition=Available --timeout=5m; sleep 5`)
  }, 120_000)

  it('shows the calls that a request causes and where they fail, including after a rewind', async () => {
    await run.sh(request)
    const [before, atMs] = [await model(), run.frame.headMs]
    expect(before.cards.filter(({ replicas }) => replicas && replicas.ready !== replicas.desired)).toEqual([])
    expect(callsOf(before)).toEqual([
      'cart calls cart-store',
      'catalog calls reviews',
      'client calls storefront',
      'storefront calls cart',
      'storefront calls catalog',
    ])

    await run.sh(`kubectl scale deployment cart-store --replicas=0; sleep 10; ${request}`)
    const after = await model()
    expect(callsOf(after)).toEqual(expect.arrayContaining(['cart fails at cart-store', 'storefront fails at cart']))
    expect(after.arrows).toEqual(before.arrows)
    await run.api.seek(atMs)
    expect(await model()).toEqual(before)
  })

  it('has an arrow for a described call once a pod has started with it, and keeps it without pods', async () => {
    await run.api.seek(run.frame.headMs)
    const description =
      'apiVersion: wheelhouse/v1\nkind: ImageDescription\nimages: [{name: example.com/ui, responses: {/: {calls: ["http://catalog/"]}}}]\n'
    const arrows = async () => arrowsOf(await model()).filter((arrow) => arrow.startsWith('Deployment ui '))
    await run.sh(`kubectl create deployment ui --image=example.com/ui:1 --port=80; kubectl rollout status deployment/ui
      kubectl apply -f - <<'END'\n${description}END`)
    expect(await run.api.describedWorkloads(description)).toEqual([
      { kind: 'Deployment', namespace: 'default', name: 'ui' },
    ])
    expect(await arrows()).toEqual([])

    await run.sh('kubectl rollout restart deployment ui reviews; kubectl rollout status deployment/ui')
    const { application, current } = await run.api.story()
    expect([application?.namespaces, current?.isActive]).toEqual([['default'], false])
    expect(await arrows()).toEqual(['Deployment ui call Deployment catalog'])
    await run.sh('kubectl scale deployment ui --replicas=0; sleep 5')
    expect(await arrows()).toEqual(['Deployment ui call Deployment catalog'])
  })
})

it('draws a Helm release with its latest revisions, and what it has installed', { timeout: 120_000 }, async () => {
  const run = await TestRun.start(1)
  await run.sh(`helm create chart; helm install web ./chart
    for n in 2 3 4; do helm upgrade web ./chart --set podLabels.n=v$n; done; helm rollback web 1`)
  const model = (await run.api.view({ type: 'app', subject: 'default' })).content?.model as AppModel
  expect(model.cards.find(({ type }) => type === 'release')?.rows.map(({ revision }) => revision)).toEqual([
    { number: 2, status: 'superseded' },
    { number: 3, status: 'superseded' },
    { number: 4, status: 'superseded' },
    { number: 5, status: 'deployed' },
  ])
  expect(arrowsOf(model)).toEqual(['Release web release Deployment web-chart'])
})
