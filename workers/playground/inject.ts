// Injects and clears faults. A cordon is not a real fault, so it goes through the API with kubectl.
import type { Cluster } from '../cluster/cluster.ts'
import type { Fault } from '../contract/fault.ts'
import type { Outcome } from './outcome.ts'

export function inject(cluster: Cluster, fault: Fault): Outcome<void> {
  if (fault.type === 'traffic' || fault.type === 'visits') throw new Error('traffic is started by the laptop')
  const { simulation } = cluster
  const machine = simulation.machine('node' in fault ? 'laptop' : fault.machine)
  if (!machine) throw new Error(`there is no machine ${'machine' in fault ? fault.machine : 'laptop'}`)
  simulation.input('chaos', fault, () => {
    switch (fault.type) {
      case 'power':
        return fault.on ? machine.powerOn() : machine.powerOff()
      case 'crash':
        machine.crash(fault.program)
        return
      case 'unit':
        return fault.running ? machine.init?.start(fault.unit) : machine.init?.stop(fault.unit)
      case 'partition': {
        const { direction, cut } = fault
        // Clear both directions first, because a one-way partition replaces the previous one.
        simulation.isolate(machine.name, 'both', undefined)
        if (cut) simulation.isolate(machine.name, direction, { cut: true, extraMs: 0, loss: 0 })
        return
      }
      case 'slow-link': {
        const { extraMs, loss } = fault
        const isSlow = extraMs > 0 || loss > 0
        return simulation.isolate(machine.name, 'both', isSlow ? { cut: false, extraMs, loss } : undefined)
      }
      case 'cordon': {
        const kubectl = machine.executable('kubectl')
        if (kubectl) machine.start('kubectl', kubectl, { args: [fault.cordoned ? 'cordon' : 'uncordon', fault.node] })
      }
    }
  })
  return { result: Promise.resolve() }
}
