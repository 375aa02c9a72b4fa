// Which components of a bare machine exist yet.
import type { ReadonlyMirror } from './cluster-store.ts'

/** `waiting`: the kubelet is installed, but exits until kubeadm has configured it. */
export type Installation = 'absent' | 'waiting' | 'present'

export function installationOf({ machines, components }: ReadonlyMirror, machine: string, name: string): Installation {
  const { image, setup } = machines.get(machine) ?? {}
  if (!image) return 'present'
  const component = components.get(`${machine}/${name}`)
  if (name === 'kubelet') return setup?.kubelet ? (setup.member ? 'present' : 'waiting') : 'absent'
  if (component?.alive) return 'present'
  if (name === 'containerd') return setup?.runtime ? 'present' : 'absent'
  return component && setup?.member ? 'present' : 'absent'
}
