// Injected faults.

/** Sends HTTP requests to a Service, an Ingress or a Gateway. A rate of 0 stops them. */
export type TrafficFault = {
  readonly type: 'traffic'
  /** `service/default/shop`, `ingress/…` or `gateway/…`. */
  readonly target: string
  readonly perSecond: number
} & TrafficSettings

export type LoadShape = 'steady' | 'ramp' | 'spike' | 'wave'

export type TrafficSettings = {
  /** Makes the traffic a load, whose peak is `perSecond` and whose requests cost what `costs` says. An input starts it anew, unless it changes only a cost. */
  readonly shape?: LoadShape
  /** A shared cluster goes on with its shape from here. */
  readonly elapsedMs?: number
  /** The CPU time of a request in every server. */
  readonly cpuMs?: number
  /** The assumed CPU time of a request, by `namespace/name` of a workload whose image has no known cost. */
  readonly costs?: Readonly<Record<string, number>>
  /** These default to the target's first TCP port and first rule. */
  readonly port?: number
  readonly host?: string
  readonly path?: string
  /** Of an Ingress or a Gateway, prefer the rules that lead to the Service of this name. */
  readonly service?: string
  /** Shares the rate among all rules that agree with the other settings, and shows a request of each in the path view. */
  readonly everyRoute?: boolean
  /** A client inside the cluster connects to the cluster IP without looking it up. */
  readonly skipsDns?: boolean
}

export type Fault =
  | TrafficFault
  | { readonly type: 'power'; readonly machine: string; readonly on: boolean }
  | { readonly type: 'crash'; readonly machine: string; readonly program: string }
  /** systemctl stop / start. */
  | { readonly type: 'unit'; readonly machine: string; readonly unit: string; readonly running: boolean }
  | {
      readonly type: 'partition'
      readonly machine: string
      readonly direction: 'both' | 'outgoing' | 'incoming'
      readonly cut: boolean
    }
  | { readonly type: 'slow-link'; readonly machine: string; readonly extraMs: number; readonly loss: number }
  | { readonly type: 'cordon'; readonly node: string; readonly cordoned: boolean }
  /** The traffic of runs saved by 0.1.0 and 0.2.0: to a Service (`namespace/name`) at its port on the nodes. It runs as `traffic`. */
  | {
      readonly type: 'visits'
      /** The machine that sends the requests. */
      readonly machine: string
      readonly service: string
      readonly port: number
      /** The Service's load balancer address. If set, requests go there instead of to the nodes. */
      readonly address?: string
      readonly perSecond: number
    }
