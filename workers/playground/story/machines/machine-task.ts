import type { ContainerProcess } from '#workers/contract/view-models/node.ts'
import type { Result } from '../results/result.ts'
import type { Story } from '../story.ts'
import type { TraceContext } from '../trace-context.ts'
import type { MachineFacts } from './machine-facts.ts'

/** What one action does on one machine. Timers and restarts name no cause, so their records are placed by this. */
export type MachineTask = {
  readonly story: Story
  readonly node: string
  readonly context: TraceContext
  readonly facts: MachineFacts
  /** The components that it acts on, each with whether a step has announced its next exit. */
  readonly components: Map<string, boolean>
  /** kubeadm's command. Its phases stand for the many writes and restarts that they cause. */
  kubeadm?: string
  /** Docker's containers before a job of its unit. */
  dockerContainers?: readonly ContainerProcess[]
}

export type Moment = { readonly id: number; readonly atMs: number }

const toolPatienceMs = 90_000

/** Keeps the story open until the tool reports again. */
export function awaitTool({ story, node }: MachineTask, actor: string): void {
  endWith(story, {
    key: 'tool-unfinished',
    values: { actor, node },
    focus: { machines: [node] },
    patienceMs: toolPatienceMs,
  })
}

/** For a result that reports an event, and so stays true. */
export function endWith(story: Story, result: Result): void {
  story.outcome = () => result
}
