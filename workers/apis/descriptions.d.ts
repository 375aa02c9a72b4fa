// The descriptions of Kubernetes types and fields. scripts/gen-descriptions.mjs regenerates descriptions.js.

export declare const descriptions: {
  readonly texts: readonly string[]
  /** By type (`core.v1.Pod`) and field: where its text is; under '' that of the type itself. */
  readonly types: Readonly<Record<string, Readonly<Record<string, number>>>>
}
