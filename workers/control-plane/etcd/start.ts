// The outcome of starting a member.
import { ConfigError } from '../../component-base/run.ts'
import type { EtcdMember } from '../../protocols/etcd.ts'
import type { Recovered } from './write-ahead-log.ts'

/** `known` are the members to talk to before the log tells of them. */
export type Start = { readonly recovered: Recovered; readonly known: readonly EtcdMember[] }

/** Why a member does not start; the rest of the message is etcd's own. */
export class StartError extends ConfigError {}
