import { expect, it } from 'vitest'
import type { ObjectView } from '../../contract/views.ts'
import { TestRun } from '../saved/testing/test-run.ts'

it('lists the hosts of an Ingress', async () => {
  const run = await TestRun.start(0)
  const views: ObjectView[] = []
  run.onFrame = ({ objects }) => views.push(...objects)
  await run.sh(
    "kubectl create ingress web --rule 'hello-world.info/=web:80' --rule '*.acme.io/=web:80' --rule '/=web:80'",
  )
  expect(views.find(({ kind }) => kind === 'Ingress')?.hosts).toEqual(['hello-world.info', '*.acme.io'])
})
