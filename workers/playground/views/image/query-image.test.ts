import { expect, it } from 'vitest'
import type { ImageModel } from '#workers/contract/view-models/image.ts'
import { TestRun } from '../../saved/testing/test-run.ts'

const repository = 'registry.example.com/team/menu'
const image = `${repository}:1`

async function modelOf(run: TestRun, subject = repository): Promise<ImageModel> {
  return (await run.api.view({ type: 'image', subject })).content?.model as ImageModel
}

it('follows a tag that is pushed twice, and rewinds', async () => {
  const run = await TestRun.start(1)
  const build = async (text: string): Promise<string> => {
    await run.sh(`echo ${text} > page; sudo docker build -t ${image} .`)
    return (await run.sh(`sudo docker images -q ${image}`)).trim()
  }
  const startPod = (name: string, policy: string) =>
    run.sh(
      `kubectl run ${name} --image=${image} --image-pull-policy=${policy}; kubectl wait pod/${name} --for=condition=Ready`,
    )
  await run.sh(`sudo apt-get update; sudo apt-get install -y docker.io; sudo docker login -u a -p b registry.example.com
    mkdir menu; cd menu; printf 'FROM nginx\\nCOPY page /\\n' > Dockerfile`)
  const first = await build('tomato')
  const [built, builtMs] = [await modelOf(run), run.frame.headMs]
  expect(built).toMatchObject({
    laptop: { copies: [{ id: first, tag: '1', hue: 0 }] },
    pushed: [],
    nodes: [{ copies: [] }],
  })

  await run.sh(`sudo docker push ${image}`)
  await startPod('old', 'IfNotPresent')
  const second = await build('onion')
  await run.sh(`sudo docker push ${image}`)
  expect(await modelOf(run)).toMatchObject({
    laptop: { copies: [{ id: second, hue: 1, differs: false }] },
    pushed: [{ id: second, tag: '1', hue: 1 }],
    nodes: [{ copies: [{ id: first, tag: '1', hue: 0, differs: true, pods: [{ name: 'old' }] }], otherPods: [] }],
  })

  await startPod('new', 'Always')
  expect((await modelOf(run)).nodes[0]?.copies).toMatchObject([
    { id: first, tag: '', pods: [{ name: 'old' }] },
    { id: second, tag: '1', differs: false, pods: [{ name: 'new' }] },
  ])
  expect((await modelOf(run, 'localhost:5000/menu')).pushed).toBeUndefined()
  const restored = await modelOf(await TestRun.restore(await run.api.recording()))
  expect(restored).toMatchObject({ laptop: { copies: [{ id: second }] }, pushed: [{ id: second }] })
  await run.api.seek(builtMs)
  expect(await modelOf(run)).toEqual(built)
}, 120_000)
