// The declaration of a flag.

export type FlagType = 'string' | 'bool' | 'int' | 'uint' | 'duration' | 'list'

export type FlagSpec = {
  readonly name: string
  readonly short?: string
  readonly type: FlagType
  readonly value: string
  readonly usage: string
  /** Any value but the default is rejected. */
  readonly unsupported?: true
}
