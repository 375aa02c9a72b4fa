import type { Flags } from '../../lib/flags/pflag.ts'
import type { Host } from '../../simulation/host.ts'

export type Invocation = { readonly host: Host; readonly flags: Flags; readonly args: readonly string[] }

/** Flags are in the notation of `flagTable`. */
export type Command = {
  readonly flags?: string
  /** Upstream flags that are rejected unless set to their default. */
  readonly unsupported?: string
  /** Starts the help text. */
  readonly about?: string
  readonly maxArgs?: number
  readonly run: (invocation: Invocation) => unknown
}

/** By the words after `kubeadm`. */
export type Commands = Readonly<Record<string, Command>>
