// The sysctls that a pod may set: the safe ones, which affect no other pod, and those that the kubelet's configuration
// allows. Like pkg/kubelet/sysctl.
import type { Pod } from '#workers/apis/core/types.ts'
import type { Rejection } from './admission.ts'

const safe =
  /^(kernel\.shm_rmid_forced|net\.ipv4\.(ip_local_(port_range|reserved_ports)|ip_unprivileged_port_start|ping_group_range|tcp_(syncookies|fin_timeout|notsent_lowat|slow_start_after_idle|[rw]mem|keepalive_(time|intvl|probes))))$/

/** `allowed` has names, or prefix patterns such as `kernel.msg*`. */
export function sysctlRejection({ spec }: Pod, allowed: readonly string[]): Rejection | undefined {
  const isAllowed = (name: string) =>
    safe.test(name) ||
    allowed.some((one) => (one.endsWith('*') ? name.startsWith(one.slice(0, -1)) : one.replaceAll('/', '.') === name))
  const forbidden = spec.securityContext?.sysctls?.find(({ name }) => !isAllowed(name.replaceAll('/', '.')))
  return forbidden && { reason: 'SysctlForbidden', message: `forbidden sysctl: "${forbidden.name}" not allowlisted` }
}
