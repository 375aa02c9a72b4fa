// Profiles of AppArmor and seccomp that a node has: what of them can be felt here is whether a container starts, and which
// files it may not write.
import { appArmorDirectory } from '../../../os/kernel/sysfs.ts'
import type { ContainerConfig } from '../../../protocols/cri.ts'
import type { HostDisk } from '../../../simulation/host.ts'
import { withDevices } from './cdi.ts'

const seccompFolder = '/var/lib/kubelet/seccomp'
const unfiltered = '{"defaultAction":"SCMP_ACT_ALLOW"}'

type Seccomp = {
  readonly defaultAction: string
  readonly syscalls?: readonly { readonly names?: readonly string[]; readonly action?: string }[]
}

/** The configuration with what its devices and profiles bring, or why the container cannot be made. */
export function withMachineParts(disk: HostDisk, config: ContainerConfig): ContainerConfig | string {
  const { cdiDevices = [], profiles, ...rest } = config
  const given = withDevices(disk, rest, cdiDevices)
  if (typeof given === 'string' || !profiles) return given
  const { appArmor, privileged } = profiles
  // Nothing filters the calls of a privileged container.
  const seccomp = profiles.seccomp && !privileged ? `${seccompFolder}/${profiles.seccomp}` : undefined
  const text = appArmor === undefined ? '' : disk.readText(`${appArmorDirectory}/policy/profiles/${appArmor}`)
  if (text === undefined)
    return `failed to get container spec opts: failed to generate apparmor spec opts: apparmor profile not found ${appArmor}`
  const filter = seccomp === undefined ? unfiltered : disk.readText(seccomp)
  if (filter === undefined)
    return `failed to create containerd container: cannot load seccomp profile "${seccomp}": open ${seccomp}: no such file or directory`
  const parsed = parseSeccomp(filter)
  if (!parsed)
    return `failed to create containerd container: decoding seccomp profile failed "${seccomp}": invalid character`
  return {
    ...given,
    confinement: {
      ...(appArmor === undefined ? {} : { appArmor }),
      deniedWrites: deniedWrites(text),
      mayExecute: mayExecute(parsed),
    },
  }
}

/** Undefined: this is no profile, whatever somebody has put there. */
function parseSeccomp(text: string): Seccomp | undefined {
  try {
    const found = JSON.parse(text) as Partial<Record<keyof Seccomp, unknown>> | null
    const isProfile =
      typeof found?.defaultAction === 'string' &&
      (found.syscalls === undefined || (Array.isArray(found.syscalls) && found.syscalls.every(isRule)))
    return isProfile ? (found as Seccomp) : undefined
  } catch {
    return undefined
  }
}

function isRule(rule: { readonly names?: unknown } | null): boolean {
  return Array.isArray(rule?.names)
}

/** Without execve not even the first program runs. */
function mayExecute({ defaultAction, syscalls = [] }: Seccomp): boolean {
  const own = syscalls.findLast(({ names }) => names?.includes('execve'))
  return /^SCMP_ACT_(ALLOW|LOG|TRACE)$/.test(own?.action ?? defaultAction)
}

/** The patterns of `deny /** w,`. */
function deniedWrites(profile: string): string[] {
  return [...profile.matchAll(/^\s*(?:audit\s+)?deny\s+(\/\S*)\s+\w*[wa]\w*\s*,/gm)].map(([, pattern = '']) => pattern)
}
