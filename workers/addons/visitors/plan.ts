// Which Service is visited, and how often.

export type Plan = {
  /** `namespace/name`, for whoever looks at them. */
  readonly service: string
  readonly perSecond: number
  /** Addresses of the nodes with the Service's port. */
  readonly doors: readonly string[]
}
