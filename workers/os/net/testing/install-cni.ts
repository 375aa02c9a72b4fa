// Gives a test machine the CNI configuration and plugins of a preset node.
import type { Disk } from '../../fs/disk.ts'
import { presetCniFiles } from '../cni-config.ts'

export function installCni(disk: Disk): void {
  for (const [path, text] of Object.entries(presetCniFiles)) disk.install(path, text)
  for (const name of ['bridge', 'host-local', 'portmap']) disk.install(`/opt/cni/bin/${name}`, '', { mode: 0o755 })
}
