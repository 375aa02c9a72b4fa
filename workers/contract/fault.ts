// Injected faults.

export type Fault =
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
  /** People outside visit a Service (`namespace/name`) at its port on the nodes; they leave when it is no times a second. */
  | {
      readonly type: 'visits'
      /** Where they are. */
      readonly machine: string
      readonly service: string
      readonly port: number
      /** Of the Service's load balancer: they go there, and not to the nodes. */
      readonly address?: string
      readonly perSecond: number
    }
