// The identity of a process, as the kernel's permission checks see it.

export type Credentials = {
  readonly uid: number
  readonly gid: number
  /** Supplementary groups. */
  readonly groups: readonly number[]
  /** The bounding set, without the `CAP_` prefix; undefined means all. Only uid 0 can use it. */
  readonly capabilities?: readonly string[] | undefined
  /** Setuid programs such as sudo gain nothing (`allowPrivilegeEscalation: false`). */
  readonly noNewPrivileges?: boolean | undefined
  /** The write rules of an AppArmor profile. */
  readonly deniesWrite?: ((path: string) => boolean) | undefined
  /** File operations, such as `mkdir`, that a seccomp filter fails with EPERM. */
  readonly deniedCalls?: readonly string[] | undefined
}

export const rootCredentials: Credentials = { uid: 0, gid: 0, groups: [] }

export function hasCapability({ uid, capabilities }: Credentials, name: string): boolean {
  return uid === 0 && (capabilities === undefined || capabilities.includes(name))
}

export function isInGroup({ gid, groups }: Credentials, group: number): boolean {
  return gid === group || groups.includes(group)
}
