// What kube-scheduler was started with. Unless it is given a configuration, flags say all there is to say.
import { type LeaseSettings, leaseSettings } from '../../client-go/controller-options.ts'
import type { Flags } from '../../lib/flags/pflag.ts'
import { defaultProfile, type Profile } from './profile.ts'
import { type Backoff, defaultBackoff } from './scheduling-queue.ts'

export type Settings = {
  /** At least one; the first is told of in what is not a single pod's business. */
  readonly profiles: readonly Profile[]
  readonly backoff: Backoff
  /** '' for that of a pod's service account. */
  readonly kubeconfig: string
  readonly qps: number
  readonly burst: number
  readonly leaderElect: boolean
  readonly lease: LeaseSettings
}

export function settingsOfFlags(flags: Flags): Settings {
  return {
    profiles: [defaultProfile],
    backoff: defaultBackoff,
    kubeconfig: flags.string('kubeconfig'),
    qps: flags.float('kube-api-qps'),
    burst: flags.int('kube-api-burst'),
    leaderElect: flags.bool('leader-elect'),
    lease: leaseSettings(flags),
  }
}
