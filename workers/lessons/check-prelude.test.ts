import { beforeAll, expect, it } from 'vitest'
import { topologyOf } from '../cluster/topology.ts'
import { Playground } from '../playground/playground.ts'
import { settle } from '../simulation/testing/settle.ts'
import { runCheck } from './check-page.ts'
import { advance, virtualNow } from './hidden-script.ts'

const playground = new Playground({ settle, nowMs: () => 0, pause: settle, fail: () => undefined })
const lesson = { isNative: true, cluster: {}, variables: { A: '' } } as never
const helpers = ['ran', 'ran_ok', 'ran_failed']

beforeAll(async () => {
  await playground.start({ version: 2, seed: 1, topology: topologyOf(1), inputs: [], untilMs: 0 }, () => undefined)
}, 180_000)

/** Types each line as the terminal does, and returns the helpers that then match `pattern`. */
async function matching(lines: readonly string[], pattern: string): Promise<string[]> {
  const sinceMs = await virtualNow(playground)
  const isRunning = () => playground.inputs.some(({ type, result }) => type === 'exec' && result === undefined)
  for (const line of lines) {
    if (line === '^C') await playground.interrupt()
    else if (isRunning()) await playground.input(`${line}\n`)
    else await playground.submit({ type: 'exec', line })
    await advance(playground, 1500)
  }
  const text = helpers.map((name) => `${name} '${pattern}'; check ${name}`).join('\n')
  const { conditions } = await runCheck(playground, lesson, { name: 'verify.sh', text }, sinceMs)
  await playground.closeTerminal(0)
  await advance(playground, 100)
  return conditions.flatMap(({ isMet, text }) => (isMet ? text.en : []))
}

it.each([
  [['kubectl get nodes'], 'get no', ['ran', 'ran_ok']],
  [['kubectl logs missing'], 'logs', ['ran', 'ran_failed']],
  [['true'], 'logs', []],
  [['cat note', 'touch note', 'cat note'], 'cat', helpers],
  [['sleep 600'], 'sleep', ['ran']],
  [['sleep 600', '^C'], 'sleep', ['ran', 'ran_failed']],
  [['kubectl get nodes -w'], 'get no', ['ran', 'ran_ok']],
  [['kubectl get nodes -w', '^C'], 'get no', ['ran', 'ran_ok']],
  [['kubectl logs -f missing'], 'logs', ['ran', 'ran_failed']],
  [['kubectl logs \\', 'missing'], 'logs', ['ran', 'ran_failed']],
  [['ssh worker-1', 'crictl ps', 'false'], 'crictl', ['ran', 'ran_ok']],
  [['ssh worker-1', 'crictl sp', 'true', 'exit'], 'crictl', ['ran', 'ran_failed']],
  [['ssh worker-1', 'cat > note', 'crictl ps'], 'crictl', ['ran']],
])('after %j, `%s` is matched by %j', async (lines, pattern, expected) => {
  expect(await matching(lines, pattern)).toEqual(expected)
})
