// An administrator takes a worker out of the cluster with kubeadm reset and joins it again. Other faults may interrupt
// any command, so each attempt starts over.
import type { Cluster } from '../../workers/cluster/cluster.ts'
import type { Host } from '../../workers/simulation/host.ts'

const retryMs = 10_000
const pollMs = 500

export function rejoin(cluster: Cluster, worker: string, awayMs: number): void {
  const laptop = cluster.simulation.machine('laptop')
  const name = `rejoin ${worker}`
  // Two administrators would undo each other's work.
  if ([...(laptop?.processes ?? [])].some((process) => process.name === name)) return
  const controlPlanes = cluster.topology.machines.filter(({ role }) => role === 'control-plane')
  laptop?.start(name, async (host) => {
    const run = (machine: string, line: string) => kubeadm(host, cluster, machine, line.trim().split(' '))
    for (let attempt = 0; ; attempt++) {
      const isReset = (await run(worker, 'reset --force')) !== undefined
      await host.clock.sleep(attempt === 0 ? awayMs : retryMs)
      const controlPlane = controlPlanes[attempt % controlPlanes.length]?.name ?? ''
      const command = isReset && (await run(controlPlane, 'token create --print-join-command'))
      if (command && (await run(worker, command.replace('kubeadm ', ''))) !== undefined) return
    }
  })
}

/** Returns the standard output, or undefined if the command failed. */
async function kubeadm(
  host: Host,
  { simulation }: Cluster,
  name: string,
  args: readonly string[],
): Promise<string | undefined> {
  const machine = simulation.machine(name)
  const program = machine?.executable('kubeadm')
  if (!machine?.on || !program) return undefined
  let [output, hasSucceeded] = ['', false]
  const process = machine.start('kubeadm', program, { args, stdout: (text) => (output += text) })
  process.onExit(({ code }) => (hasSucceeded = code === 0))
  while (process.alive) await host.clock.sleep(pollMs)
  return hasSucceeded ? output : undefined
}
