// What the page shows of Gateway API objects.

export type GatewayView = {
  readonly className: string
  /** `HTTP :80`, or `HTTPS shop.example:443`. */
  readonly listeners: readonly string[]
  readonly isProgrammed: boolean
}

export type RouteView = {
  /** `namespace/name` of each Gateway that it names. */
  readonly gateways: readonly string[]
  readonly hostnames: readonly string[]
  readonly rules: readonly RouteRuleView[]
  /** `pending`: no controller has written its status. `problems` has the messages of the conditions that are false. */
  readonly state: 'pending' | 'accepted' | 'rejected'
  readonly problems: readonly string[]
}

export type RouteRuleView = {
  /** Alternatives, such as `GET /api X-Canary=yes`. */
  readonly matches: readonly string[]
  readonly filters: readonly string[]
  /** `service` is `namespace/name`. */
  readonly backends: readonly { readonly service: string; readonly percent: number }[]
}
