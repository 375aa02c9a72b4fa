// The parts of /sys that administrators read.
import type { MachineView } from '../../simulation/host.ts'
import type { FileSystem } from '../fs/file-system.ts'
import { mount } from '../fs/mounts.ts'
import { directory, type Entries, file, tree } from './generated.ts'

export const appArmorDirectory = '/sys/kernel/security/apparmor'

export function macAddress(address: string): string {
  return address.split('.').reduce((text, part) => `${text}:${Number(part).toString(16).padStart(2, '0')}`, '52:54')
}

type ContainerView = { readonly address: string; cgroup(): Readonly<Record<string, string | number>> }

export function mountSys(fs: FileSystem, machine: MachineView, container?: ContainerView): void {
  // The directory keeps its stored children: loaded AppArmor profiles, which a checkpoint must include.
  const root = fs.locate('/sys').inode
  // Unlike the generated entries, a mount point must be the same inode each time.
  const cgroup = directory(() =>
    filesOf({ 'cgroup.controllers': 'cpuset cpu io memory hugetlb pids', ...container?.cgroup() }),
  )()
  root.driver = { children: () => tree({ ...entriesOf(machine, container), 'fs/cgroup': () => cgroup }) }
  const options = { readOnly: container !== undefined, capacityBytes: 0 }
  mount(fs, '/sys', { root, source: 'sysfs', type: 'sysfs', ...options })
  // `mount` would generate all of /sys to find the mount point.
  fs.locate('/sys').mount.submounts = new Map([
    [
      cgroup,
      { root: cgroup, path: '/sys/fs/cgroup', source: container ? 'cgroup' : 'cgroup2', type: 'cgroup2', ...options },
    ],
  ])
}

function filesOf(values: Readonly<Record<string, string | number>>): Entries {
  return Object.fromEntries(Object.entries(values).map(([path, value]) => [path, file(() => `${value}\n`)]))
}

function entriesOf({ facts, kernel, stack }: MachineView, container: ContainerView | undefined): Entries {
  const values: Record<string, string | number> = {
    'class/dmi/id/product_uuid': `00000000-0000-4000-8000-${macAddress(facts.address).replaceAll(':', '')}`,
    [`class/net/${container && container.address !== facts.address ? 'eth0' : stack.device}/address`]: macAddress(
      container?.address ?? facts.address,
    ),
    'class/net/lo/address': '00:00:00:00:00:00',
    ...(kernel.selinux === 'disabled'
      ? { 'module/apparmor/parameters/enabled': 'Y' }
      : { 'fs/selinux/enforce': Number(kernel.selinux === 'enforcing') }),
  }
  return Object.fromEntries([
    ...Object.entries(filesOf(values)),
    ['fs/bpf', directory(() => ({}))],
    // A mount point for the node's securityfs, which there holds the stored profiles.
    ...(container ? [['kernel/security', directory(() => ({}))]] : []),
    ...kernel.modules.map((name) => [`module/${name}`, directory(() => ({}))]),
  ])
}
