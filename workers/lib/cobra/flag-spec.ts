// The declaration of a flag.
import type { FlagSpec as PflagSpec } from '../flags/pflag.ts'

export type FlagSpec = PflagSpec & { readonly name: string; readonly value: string; readonly usage: string }
