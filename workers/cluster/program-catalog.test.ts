import { expect, it } from 'vitest'
import { toolPrograms } from '../os/tools/catalog.ts'
import { toolModules } from '../os/tools/modules.ts'
import { programCatalog } from './program-catalog.ts'
import { machineWorld } from './testing/machine-world.ts'

/** As on Linux, these take no options. */
const withoutOptions = ['[', 'echo', 'false', 'test', 'true']
/** The simulation's own servers, which no package offers and whose arguments no user writes. */
const internal = ['cloud', 'haproxy', 'registry', 'visitors']

/** These reject every flag with a message of their own. */
const messages: Readonly<Record<string, string>> = {
  'csi-example-driver': 'expected one argument',
  'not-simulated': 'not supported in this simulation',
}

it('every program rejects an unknown flag by name', async () => {
  const { machine } = await machineWorld()
  const { agenda } = machine.network
  const accepting: string[] = []
  // Only one instance of a daemon can run.
  for (const unit of ['containerd', 'kubelet']) machine.init?.stop(unit)
  await agenda.run({ untilMs: agenda.nowMs + 1000 })
  for (const [name, program] of programCatalog) {
    if (withoutOptions.includes(name) || internal.includes(name)) continue
    let output = ''
    const write = (text: string): void => void (output += text)
    const process = machine.start(name, program, { args: ['--no-such-flag'], stdout: write, stderr: write })
    process.onExit(({ code }) => write(`[${code}]`))
    await agenda.run({ untilMs: agenda.nowMs + 10_000, shouldStop: () => !process.alive })
    if (!output.includes(messages[name] ?? 'no-such-flag') || !/\[[1-9]\d*\]$/.test(output))
      accepting.push(`${name}: ${output.slice(0, 200)}`)
  }
  expect(accepting).toEqual([])
})

it('every tool of the catalog has a module', async () => {
  const defined: string[] = []
  for (const [names, load] of Object.entries(toolModules)) {
    const { commands } = await load()
    expect(Object.keys(commands).sort()).toEqual(names.split(' ').sort())
    defined.push(...names.split(' '))
  }
  expect(defined.sort()).toEqual([...toolPrograms.keys()].sort())
})
