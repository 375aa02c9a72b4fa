// Writes the files of a lesson that a teacher has put together from a run.
import { strToU8 } from 'fflate'
import type { Topology } from '../workers/contract/topology.ts'
import type { LessonFiles } from './lesson-files.ts'
import type { ObjectCheck } from './object-checks.ts'
import type { RunAction } from './run-actions.ts'
import { shellQuote } from './shell-quote.ts'

export type StepDraft = {
  readonly title: string
  readonly text: string
  readonly notes: string
  /** Whether the text ends with the step's commands. Otherwise they are only its solution. */
  readonly showsCommands: boolean
  readonly checks: readonly ObjectCheck[]
}

export type LessonDraft = {
  readonly title: string
  readonly description: string
  readonly topology: Topology
  readonly steps: readonly StepDraft[]
  /** `step` is an index of `steps`. */
  readonly actions: readonly (RunAction & { readonly step: number | 'set-up' | 'none' })[]
}

export function writeLesson({ title, description, topology, steps, actions }: LessonDraft): LessonFiles {
  const files = new Map<string, Uint8Array>()
  const file = (name: string, parts: readonly string[], separator = '\n'): string | undefined => {
    if (parts.length === 0) return undefined
    files.set(name, strToU8(`${parts.join(separator).trim()}\n`))
    return name
  }
  const setUp = actions.flatMap(({ step, scripted }) => (step === 'set-up' && scripted ? [scripted] : []))
  const pages = steps.map(({ title: heading, text, notes, showsCommands, checks }, index) => {
    const number = index + 1
    const commands = actions.flatMap(({ step, typed }) => (step === index && typed ? [typed] : []))
    const blocks = showsCommands ? commands.map((command) => `\`\`\`\n${command}\n\`\`\`{{exec}}`) : []
    const conditions = checks.map(
      ({ command, text: { en, ko } }) => `${command}\ncheck ${shellQuote(en)} ${shellQuote(ko)}`,
    )
    return {
      step: {
        title: heading,
        text: file(`step${number}.md`, [text, ...blocks], '\n\n'),
        // The pause lets the pods of the set-up start, as they had in the run.
        background: index === 0 && setUp.length > 0 ? file('setup.sh', [...setUp, 'sleep 15']) : undefined,
        verify: file(`verify${number}.sh`, conditions),
      },
      addition: {
        solution: file(`solution${number}.sh`, commands),
        notes: file(`notes${number}.md`, notes.trim() === '' ? [] : [notes]),
      },
    }
  })
  const { machines } = topology
  const workers = machines.filter(({ role }) => role === 'worker').length
  const isKillercoda = machines.some(({ name }) => name === 'controlplane')
  const index = {
    title,
    description,
    details: { steps: pages.map(({ step }) => step) },
    ...(isKillercoda && { backend: { imageid: `kubernetes-kubeadm-${workers === 0 ? '1node' : '2nodes'}` } }),
    wheelhouse: {
      ...(!isKillercoda && { topology: presetOf(topology) }),
      workers,
      steps: pages.map(({ addition }) => addition),
    },
  }
  file('index.json', [JSON.stringify(index, null, 2)])
  return files
}

function presetOf({ machines }: Topology): string {
  const has = (role: string): boolean => machines.some((machine) => machine.role === role)
  const image = machines.find((machine) => machine.image)?.image
  if (image) return image === 'debian' ? 'bare' : 'vagrant'
  if (has('cloud')) return 'cloud'
  return has('etcd') ? 'external' : has('load-balancer') ? 'stacked' : 'single'
}
