import type { Host } from '../../simulation/host.ts'

export function isInContainer(host: Host): boolean {
  return host.processes.list().find(({ pid }) => pid === host.pid)?.process?.container !== undefined
}
