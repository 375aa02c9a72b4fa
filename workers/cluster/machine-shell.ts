import { bash } from '../os/shell/main.ts'
import type { Program } from '../simulation/host.ts'

export const machineShell: Program = async (host) => {
  return bash(host)
}
