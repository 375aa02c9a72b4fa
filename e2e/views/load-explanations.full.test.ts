// What the views say about an autoscaler and about an assumed cost, in a figure that has load steps.
import { beforeAll, expect, it } from 'vitest'
import { playFigure } from '../../cli/render/play-figure.ts'
import { parseFence } from '../../common/figure/fence.ts'
import { fileContext, viewProps } from '../../embed/still/scene-input.ts'
import { whyFailed } from '../../src/features/views/traffic/impact-text.ts'
import { withoutClues } from '../../src/features/views/without-clues.ts'
import { workloadPicture } from '../../src/features/views/workload/workload-picture.ts'
import { playerText } from '../../src/i18n/core/player.ts'
import { trafficText } from '../../src/i18n/explain/views/traffic.ts'
import type { ViewResult } from '../../workers/contract/view-models/view-result.ts'

const fence = `# topology: minikube
# traffic: service/shop
# setup:
minikube addons enable metrics-server
kubectl create deployment shop --image=example/shop:1 --replicas=4
kubectl create deployment web --image=nginx:1.29
kubectl create deployment front --image=myorg/front:1 --port=80
kubectl set resources deployment shop web --limits=cpu=100m
kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","livenessProbe":{"httpGet":{"port":80},"periodSeconds":2}}]}}}}'
kubectl expose deployment shop --port=8080; for name in web front; do kubectl expose deployment $name --port=80; done
kubectl set env deployment/front WEB_URL=http://web
sleep 60
kubectl autoscale deployment shop --cpu=50% --max=6
# play:
# load: 1
sleep 45
# load: spiky 100
# load: 60 service/front`

let figure: Awaited<ReturnType<typeof playFigure>>
const viewOf = async (subject: string) =>
  (await figure.playground.view({ type: 'workload', subject })) as ViewResult<'workload'>
const captionOf = (view: ViewResult<'workload'>) =>
  workloadPicture.caption(viewProps(view) as never, fileContext('en', figure.mirror, []))
const advance = async (ms: number) => figure.playground.seek((await viewOf('shop')).atMs + ms)

beforeAll(async () => {
  figure = await playFigure(parseFence(fence), '', playerText.en)
  await advance(10_000)
}, 180_000)

it('names the line of a load step with a mistake', () => {
  expect(figure.problems).toEqual([expect.stringMatching(/^Line 17: "# load: spiky 100" is not a load/)])
})

it('shows a cost only where it is assumed, and says which failures rest on it', async () => {
  const views = await Promise.all(['shop', 'web', 'front'].map(viewOf))
  expect(views.map(({ content }) => content?.model.assumedCpuMs)).toEqual([undefined, 5, 5])
  const context = fileContext('en', figure.mirror, [])
  for (const pane of [
    { width: 860, height: 200 },
    { width: 380, height: 180 },
  ]) {
    const layout = workloadPicture.layOut(viewProps(views[1] as ViewResult) as never, context, pane)
    const rows = layout.elements.flatMap(({ element }) => (element.type === 'object' && element.rows) || [])
    expect(rows.join('\n'), `${pane.width}`).toContain('assumes 5 ms CPU a request')
  }
  const request = views[2]?.traffic?.impact?.request
  expect(request && whyFailed(request, trafficText.en)).toContain('web is overloaded if a request costs it 5 ms of CPU')
})

it('blames no manifest for the assumed cost, which the user can lower', async () => {
  const load = { type: 'traffic', target: 'service/default/web', perSecond: 100, shape: 'steady' } as const
  await figure.playground.chaos({ ...load, target: 'service/default/front', perSecond: 0 })
  await figure.playground.chaos(load)
  await advance(60_000)
  const { problems = [] } = await viewOf('web')
  expect(problems.map(({ cause, basis }) => `${cause} ${basis}`)).toEqual(['liveness-probe simulation'])
  await figure.playground.chaos({ ...load, costs: { 'default/web': 0.5 } })
  expect((await viewOf('web')).content?.model.assumedCpuMs).toBe(0.5)
  await figure.playground.chaos({ ...load, perSecond: 0 })
  expect((await viewOf('web')).content?.model.assumedCpuMs).toBeUndefined()
})

it('gives the arithmetic of an autoscaler that waits, and scales down when its countdown ends', async () => {
  const waiting = await viewOf('shop')
  expect(captionOf(waiting)).toMatch(
    /^Autoscaler: CPU is at (\d+)% for a target of 50%: ceil\(4 × \1% \/ 50%\) = 1\. The stabilization window holds it at 4\.$/,
  )
  expect(captionOf(withoutClues('workload', waiting))).toBe('')
  await advance((waiting.content?.model.autoscaling?.scalesDownAtMs ?? 0) - waiting.atMs - 100)
  expect((await viewOf('shop')).content?.model.desired).toBe(4)
  await advance(600)
  expect((await viewOf('shop')).content?.model.desired).toBe(1)
})
