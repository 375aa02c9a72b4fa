// The settings of kube-scheduler. They come from flags, unless `--config` is given.
import { type LeaseSettings, leaseSettings } from '../../client-go/controller-options.ts'
import type { Flags } from '../../lib/flags/pflag.ts'
import { defaultProfile, type Profile } from './profile.ts'
import { type Backoff, defaultBackoff } from './scheduling-queue.ts'

export type Settings = {
  /** At least one. The first is the default for anything that is not specific to a pod. */
  readonly profiles: readonly Profile[]
  readonly backoff: Backoff
  /** '' selects the in-cluster configuration. */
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
