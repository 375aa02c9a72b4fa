// Checks the path view after each request of a scenario. Its faults are left out, since they are not inputs of a playground.
import { expect, it } from 'vitest'
import { encodeBase64 } from '../../workers/apimachinery/base64.ts'
import { scenarioFiles, stories } from '../../workers/cluster/testing/story.ts'
import { TestRun } from '../../workers/playground/saved/testing/test-run.ts'
import { isSoak } from '../../workers/simulation/testing/soak.ts'
import { sendsRequests, watchPaths } from './path-checker.ts'

const maxPolls = 60
const scenarios = stories.filter(
  ({ name, text }) => sendsRequests.test(text) && (isSoak || name.startsWith('network-policy')),
)

it.each(scenarios)('draws the requests of $name', { timeout: 600_000 }, async ({ transcript }) => {
  const run = await TestRun.start(3, transcript.topology)
  const faultsSince = watchPaths(run.api)
  for (const [file, text] of Object.entries(scenarioFiles)) await run.api.putFile(file, encodeBase64(text))
  const sinceMs = run.frame.headMs
  for (const { step } of transcript.steps) {
    if (step.type === 'wait') await run.advance(step.ms)
    if (step.type === 'until')
      for (let polls = 0; polls < maxPolls && !(await run.sh(step.line)).includes(step.shows); polls++)
        await run.sh('sleep 5')
    if (step.type !== 'command') continue
    await run.sh(step.line)
    if (sendsRequests.test(step.line)) expect(await faultsSince(sinceMs), step.line).toEqual([])
  }
})
