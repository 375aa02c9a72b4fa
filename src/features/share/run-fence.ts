// A run as the manifests and commands of a Markdown fence, which readers can also use where no script runs.

import type { Block, Fence } from '#common/figure/fence.ts'
import { runActions } from '#common/lesson/run-actions.ts'
import { commandEnd } from '#common/lesson/shell-lines.ts'
import { type NamedObject, withoutGeneratedNames } from '#common/lesson/without-generated-names.ts'
import { defaultWorkerCount, topologyKinds, topologyOf } from '#common/recording/topologies.ts'
import { isUnusedSave } from '#common/recording/unread-drafts.ts'
import type { TrafficFault } from '#workers/contract/fault.ts'
import type { RecordedInput, Recording } from '#workers/contract/recording.ts'
import { actionShells } from '../../state/input/action-shells.ts'
import { isStaged, ownInputs } from '../../state/welcome.ts'

/** A figure's command must end within 10 minutes. */
const maxSleepSeconds = 540

/**
 * Undefined if a script would not do the same, as with typed input or a fault that no command causes.
 * A pod's generated name becomes a lookup by the labels that `objects` have for it.
 */
export function runFence(recording: Recording, objects: readonly NamedObject[] = []): Fence | undefined {
  const { inputs, choices = [], base } = recording
  const own = ownInputs(recording)
  const [shop, traffic] = inputs.slice(0, inputs.length - own.length)
  const cluster = clusterAttributes(recording)
  const blocks = own
    .filter((input) => input.type !== 'save' || (input.name !== '' && !/\.ya?ml$/.test(input.name)))
    .map((input, index, all) =>
      input.type === 'chaos'
        ? faultBlock(input, all.slice(0, index), all[index + 1]?.atMs ?? recording.untilMs)
        : blockOf(input, objects),
    )
  const readsSaved =
    own.some((one) => one.type === 'save' && one.text !== '' && !isUnusedSave(one)) &&
    own.some((one) => one.type === 'exec' && /\s-[fk]\s*[^\s-]|--filename|kustomize|helm/.test(one.line))
  if (readsSaved || base || isStaged(recording) || !cluster || !blocks.every((block) => block !== undefined))
    return undefined
  const generated = choices.filter(([, key]) => key.startsWith('name ')).map(([, , suffix]) => suffix)
  // Addresses are assigned in another order too.
  if (blocks.some(({ text }) => generated.some((name) => text.includes(name)) || /\b10\.(96|244)\./.test(text)))
    return undefined
  const setup: Block[] =
    shop?.type === 'apply' ? [{ type: 'yaml', role: 'setup', label: '', text: manifestOf(shop.text) }] : []
  const fault = traffic?.type === 'chaos' && traffic.fault.type === 'traffic' ? traffic.fault : undefined
  return {
    attributes: { ...cluster, ...(fault && { traffic: fault.target.replace('/default/', '/') }) },
    blocks: [...setup, ...joinCommands(blocks)],
  }
}

function clusterAttributes({ topology }: Recording): Record<string, string> | undefined {
  const workers = topology.machines.filter(({ role }) => role === 'worker').length
  const kind = topologyKinds.find(
    (each) => JSON.stringify(topologyOf(workers, each, undefined, 'page')) === JSON.stringify(topology),
  )
  const isDefault = workers === defaultWorkerCount(kind)
  if (!kind || (workers === 0 && !isDefault)) return undefined
  return { ...(!isDefault && { workers: String(workers) }), ...(kind !== 'single' && { topology: kind }) }
}

const played = { role: 'play', label: '' } as const

/** A fault's consequences take time, so the script waits as long as the author did. */
function faultBlock(input: RecordedInput, earlier: readonly RecordedInput[], untilMs: number): Block | undefined {
  const [traffic] = trafficIn([input])
  const command = traffic ? loadStep(traffic, trafficIn(earlier)) : runActions([input])[0]?.scripted
  const seconds = Math.min(maxSleepSeconds, Math.round((untilMs - input.atMs) / 1000))
  return command
    ? { ...played, type: 'commands', text: seconds > 5 ? `${command}\nsleep ${seconds}` : command }
    : undefined
}

function trafficIn(inputs: readonly RecordedInput[]): TrafficFault[] {
  return inputs.flatMap((input) => (input.type === 'chaos' && input.fault.type === 'traffic' ? input.fault : []))
}

/** A step has no route and no cost. An input that repeats the shape and the rate of the one before it sets a cost. */
function loadStep(fault: TrafficFault, earlier: readonly TrafficFault[]): string | undefined {
  const { type: _, costs, target, perSecond, shape, everyRoute, ...others } = fault
  const name = target.replace('/default/', '/')
  if (perSecond === 0) return `# load: 0 ${name}`
  const before = earlier.findLast((one) => one.target === target)
  const setsCost = costs && before?.shape === shape && before?.perSecond === perSecond
  const hasRoutes = everyRoute && !target.startsWith('service/')
  if (!shape || setsCost || hasRoutes || Object.keys(others).length > 0) return undefined
  return `# load: ${shape} ${perSecond} ${name}`
}

function blockOf(input: RecordedInput, objects: readonly NamedObject[]): Block | undefined {
  if (input.type === 'apply') {
    const text = manifestOf(input.text)
    return input.result === 0 && !input.dryRun && !input.edit && /^(---|apiVersion:|kind:)/.test(text)
      ? { ...played, type: 'yaml', text }
      : undefined
  }
  if (input.type !== 'exec' || (input.terminal && !actionShells.includes(input.terminal)) || input.result === undefined)
    return undefined
  const lines = input.line.trim().split('\n')
  // The editor saves its files on the laptop, under names that a fence does not have.
  if (commandEnd(lines, 0) < lines.length || /\.ya?ml\b/.test(lines[0] ?? '')) return undefined
  if (input.result !== 0 && (lines.length > 1 || input.line.includes('#'))) return undefined
  const { command } = withoutGeneratedNames(lines.join('\n'), objects)
  return { ...played, type: 'commands', text: `${command}${input.result === 0 ? '' : ' || true'}` }
}

/** Leading comments could be read as attributes. */
function manifestOf(text: string): string {
  return text.replace(/^(\s*#.*\n)*\s*/, '').trimEnd()
}

function joinCommands(blocks: readonly Block[]): Block[] {
  const joined: Block[] = []
  for (const block of blocks) {
    const last = joined.at(-1)
    if (last?.type === 'commands' && block.type === 'commands')
      joined[joined.length - 1] = { ...last, text: `${last.text}\n${block.text}` }
    else joined.push(block)
  }
  return joined
}
