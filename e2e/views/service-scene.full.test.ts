// The service view of a real cluster, from the model to the drawing, without a browser.
import fc from 'fast-check'
import { beforeAll, expect, it } from 'vitest'
import { playFigure } from '../../cli/render/play-figure.ts'
import type { Language } from '../../common/drawing/drawing.ts'
import { drawFile } from '../../common/drawing/kit/draw-file.tsx'
import type { Layout, Size } from '../../common/drawing/scene/layout.ts'
import type { SceneElement } from '../../common/drawing/scene/scene.ts'
import { layoutFaults } from '../../common/drawing/testing/layout-faults.ts'
import { textFaults } from '../../common/drawing/testing/text-faults.ts'
import { parseFence } from '../../common/figure/fence.ts'
import { fileContext, viewProps } from '../../embed/still/scene-input.ts'
import type { ViewProps } from '../../src/features/views/kit/view-definition.ts'
import { requestStops } from '../../src/features/views/service/request-stops.ts'
import { servicePicture } from '../../src/features/views/service/service-picture.ts'
import { playerText } from '../../src/i18n/core/player.ts'
import type { Mirror } from '../../src/state/cluster/mirror.ts'
import type { RequestFailure } from '../../workers/contract/traffic.ts'

const setup = `# topology: minikube
# setup:
minikube start --cni=calico; minikube addons enable ingress
kubectl run web --image=nginx -l app=web; kubectl run unready --image=nginx:nope -l app=web
kubectl expose pod web --port=80
kubectl expose pod web --name=open --port=80 --type=NodePort
kubectl expose pod web --name=pods --port=80 --cluster-ip=None
kubectl expose pod web --name=routed --port=80
kubectl expose pod web --name=unserved --port=80
kubectl create service clusterip wbe --tcp=80
kubectl create service externalname alias --external-name=example.com
kubectl run db --image=redis --port=6379 --expose
kubectl create deployment many --image=nginx --replicas=10; kubectl expose deployment many --port=80
kubectl create ingress site --class=nginx --rule=site.test/=routed:80 --rule=site.test/old=gone:80
kubectl run api --image=nginx --port=80; kubectl expose pod api --port=80 --target-port=8080
kubectl expose pod web --name=beside --port=80
kubectl create ingress pair --class=nginx --rule=pair.test/=beside:80 --rule=pair.test/api=api:80
kubectl create ingress idle --class=none --rule=idle.test/=unserved:80
echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"deny"},"spec":{"podSelector":{"matchLabels":{"run":"db"}}}}' | kubectl create -f -
sleep 60`

const viaRule = ['inside asks dns', 'inside ok picker', 'Service sets picker', 'Service selects group']
const viaProxy = [
  'outside ok picker',
  'Ingress configures picker',
  'picker ok web',
  'picker failed No endpoints',
  'Service selects group',
  'Service would select group',
]

/** By Service: the lines of its scene. */
const cases: Record<string, readonly string[]> = {
  web: [...viaRule, 'picker ok web'],
  open: [...viaRule, 'outside ok picker', 'picker ok web'],
  wbe: [...viaRule, 'picker failed No pod matches'],
  pods: ['inside asks dns', 'inside ok web', 'Service selects group'],
  alias: ['inside asks dns', 'inside ok example.com', 'Service names group'],

  db: [...viaRule, 'picker failed policy', 'NetworkPolicy sets policy', 'policy not-taken db'],
  routed: viaProxy,
  gone: viaProxy,
  beside: [...viaProxy.slice(0, 3), 'picker not-taken api', 'Service selects group', 'Service selects group'],
  unserved: ['outside failed picker', 'Ingress needs picker', 'picker not-taken web', 'Service selects group'],
}
const names = [...Object.keys(cases), 'many']

const views = new Map<string, ViewProps<'service'>>()
let cluster: Mirror
const viewOf = (name: string): ViewProps<'service'> => views.get(name) ?? expect.unreachable()
const layoutOf = (name: string, pane: Size = { width: 950, height: 400 }, language: Language = 'en'): Layout =>
  servicePicture.layOut(viewOf(name), fileContext(language, cluster), pane)

beforeAll(async () => {
  const { playground, mirror, problems } = await playFigure(parseFence(setup), '', playerText.en)
  expect(problems).toEqual([])
  cluster = mirror
  for (const subject of names)
    views.set(subject, viewProps(await playground.view({ type: 'service', subject })) as ViewProps<'service'>)
}, 180_000)

it.each(Object.entries(cases))('draws only the relations that hold: %s', (name, expected) => {
  const nameOf = (element: SceneElement): string =>
    element.type === 'object'
      ? element.kind
      : element.type === 'group'
        ? 'group'
        : element.type !== 'note' && /^[a-z]+$/.test(element.id)
          ? element.id
          : element.name
  const lines = layoutOf(name).lines.map(
    ({ line }) => `${nameOf(line.from)} ${line.type === 'traffic' ? line.outcome : line.label} ${nameOf(line.to)}`,
  )
  expect(lines.sort()).toEqual(expected.toSorted())
})

it.each(names)('fits any width, with nothing covered, crossed or cut off: %s', (name) => {
  const panes = fc.record({ width: fc.integer({ min: 340, max: 1000 }), height: fc.integer({ min: 150, max: 500 }) })
  const property = fc.property(panes, fc.constantFrom('en', 'ko'), (pane, language) => {
    const layout = layoutOf(name, pane, language)
    const drawing = drawFile(layout, '', { width: pane.width, theme: 'light', language })
    expect([...layoutFaults(layout), ...textFaults(drawing), ...drawing.texts.filter(({ isCut }) => isCut)]).toEqual([])
    expect(layout.width).toBeLessThanOrEqual(pane.width)
    if (pane.width >= 760) expect(layout.height).toBeLessThanOrEqual(Math.max(200, pane.height))
  })
  fc.assert(property, { seed: 101, numRuns: 60 })
})

it('says that an outside client calls the address below it', () => {
  expect(layoutOf('open').elements.map(({ element }) => element.name)).toContainEqual(
    expect.stringMatching(/^calls node IP:\d+$/),
  )
})

it.each([
  ['web', 'http-error', 'pod', 4, ['failed'], 'Returns errors'],
  ['web', 'dropped', 'network', 4, ['lost'], 'Lost on the way'],
  ['web', 'dropped', 'network', 1, ['mixed'], '1 of 4 requests fail'],
  ['db', 'policy', 'network', 4, ['failed', 'not-taken'], 'Denied by policy'],
  ['db', 'policy', 'network', 3, ['mixed', 'ok'], '3 of 4 requests fail'],
])('shows where requests for %s stop, and how many: %s, %s, %i of 4', (name, cause, stage, failed, outcomes, words) => {
  const view = viewOf(name)
  const pod = view.model.pods.find(({ isEndpoint }) => isEndpoint)?.pod
  const recent = [0, 1, 2, 3].map((id) => ({
    id,
    pod,
    doneAtMs: view.atMs,
    ...(id < failed && { failure: { cause, stage } }),
  }))
  const { elements, lines } = servicePicture.layOut(
    { ...view, traffic: { recent } as never },
    fileContext('en', cluster),
    { width: 950, height: 400 },
  )
  expect(
    lines.flatMap(({ line }) => (line.type === 'traffic' && line.from.type === 'rule' ? line.outcome : [])).sort(),
  ).toEqual(outcomes)
  expect(elements.map(({ element }) => element.name)).toContain(words)
})

it('fits the pane of a lesson on a small phone', () => {
  expect(layoutOf('web', { width: 360, height: 150 }).height).toBeLessThanOrEqual(150)
})

it.each([150, 300, 500])('counts the pods that %i px have no room for', (height) => {
  const drawn = layoutOf('many', { width: 950, height }).elements.map(({ element }) => element)
  const { length } = drawn.filter(({ type, name }) => type === 'pod' && name.startsWith('many-'))
  expect(drawn.map(({ name }) => name)).toContain(`+${10 - length} more pods`)
})

it.each<[string, Partial<RequestFailure> | undefined, string]>([
  ['open', undefined, 'outside picker POD'],
  ['routed', undefined, 'outside picker POD'],
  ['pods', undefined, 'inside POD'],
  ['web', { stage: 'dns' }, 'inside dns'],
  ['wbe', { stage: 'service' }, 'inside picker'],
  ['db', { stage: 'network', cause: 'policy' }, 'inside picker policy'],
  ['unserved', { stage: 'client' }, ''],
])('moves a request for %s as far as it got: %o', (name, failure, expected) => {
  const { model } = viewOf(name)
  const pod = model.pods.find(({ isEndpoint }) => isEndpoint)?.pod
  const stops = requestStops(
    layoutOf(name),
    model,
  )({ id: 1, sentAtMs: 0, ...(pod && { pod }), ...(failure && { failure: failure as RequestFailure }) })
  expect(stops.join(' ')).toBe(expected.replace('POD', pod?.uid ?? ''))
})
