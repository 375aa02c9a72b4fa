import { expect, it } from 'vitest'
import { builtInLesson, simulateStudent } from './simulated-class.ts'

const directory = '/etc/kubernetes/manifests'
const move = (target: string) => `ssh control-plane mv ${directory}/kube-apiserver.yaml ${target}`
const update = `ssh worker-1 sed -i s/shop:1/shop:2/ ${directory}/shop.yaml; sleep 30`

it.each([
  ['a manifest that is only renamed', [move(`${directory}/kube-apiserver.yaml.bak`), update], 'still in the directory'],
  ['an update before the API server stops', [update, move('/root/')], 'still running'],
])('static-pods explains %s', async (_, lines, reason) => {
  const learner = await simulateStudent(builtInLesson('static-pods', 1), { givesUpAt: 3 })
  await learner.type([...lines, 'curl worker-1:8080'].join('\n'))
  await learner.check(0)
  expect(learner.state.results[3]).toMatchObject({
    isPassed: false,
    mistakes: [{ en: expect.stringContaining(reason) }],
  })
})
