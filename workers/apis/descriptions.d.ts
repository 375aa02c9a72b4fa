// The descriptions of Kubernetes types and fields. scripts/gen-descriptions.mjs regenerates descriptions.js.

export declare const descriptions: {
  readonly texts: readonly string[]
  /** Indexes into `texts`, by type (`core.v1.Pod`) and field. The field '' is the type's own description. */
  readonly types: Readonly<Record<string, Readonly<Record<string, number>>>>
}
