// What the machines last reported about themselves, as of the record being read.
import type { MachineReport } from '#workers/cluster/explain/report-machines.ts'
import type { RecordOf, TraceContext } from '../trace-context.ts'

type EtcdState = {
  readonly revision?: number
  readonly members?: readonly string[]
  readonly learners?: readonly string[]
}

export class MachineFacts {
  readonly #context: TraceContext
  readonly #states = new Map<string, unknown>()

  constructor(context: TraceContext) {
    this.#context = context
    const { history } = context.projector
    const { reports, components } = history.at(history.fromMs)
    for (const [node, report] of reports) this.#states.set(`report:${node}`, report)
    for (const { id, state } of components.values()) this.#states.set(id, state)
  }

  /** Takes the report of a machine or of an etcd member. */
  see({ source, state }: RecordOf<'state'>): void {
    this.#states.set(source, state)
  }

  report(node: string): MachineReport | undefined {
    return this.#states.get(`report:${node}`) as MachineReport | undefined
  }

  /** Whether the kubelet's runtime is Docker. */
  usesDocker(node: string): boolean {
    return this.report(node)?.chain.some(({ name }) => name === 'cri-dockerd' || name === 'dockershim') === true
  }

  /** The running ones, without sandboxes. */
  dockerContainers(node: string): MachineReport['containers'] {
    return (this.report(node)?.containers ?? []).filter(({ pod, image, cgroup }) =>
      pod ? image !== '' && this.usesDocker(node) : /\/docker[/-]/.test(cgroup),
    )
  }

  etcd(node: string): EtcdState {
    return this.#states.get(`${node}/etcd`) ?? {}
  }

  get hasQuorum(): boolean {
    const running = this.#context.instancesOf('etcd')
    return running.some((id) => {
      const { members = [], learners = [] } = this.etcd(id.replace(/\/.*/, ''))
      return 2 * running.length > members.length - learners.length
    })
  }
}
