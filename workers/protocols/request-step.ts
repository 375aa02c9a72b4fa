// The steps that the API server reports to the trace while it handles a user's request.
import type { KubeObject } from '../apimachinery/object.ts'
import type { KubeApiRequest } from './kube-api.ts'

type Identity = { readonly name: string; readonly groups: readonly string[] }

export type RequestStep =
  | { readonly type: 'received'; readonly request: KubeApiRequest }
  | { readonly type: 'authenticated'; readonly caller: Identity }
  /** `user` differs from the caller under impersonation. */
  | { readonly type: 'authorizing'; readonly user: Identity }
  | { readonly type: 'authorized' | 'mutating' | 'validating' | 'admitted' }
  | { readonly type: 'mutated'; readonly plugin: string; readonly before: KubeObject; readonly after: KubeObject }
  | { readonly type: 'denied'; readonly plugin: string }
  | { readonly type: 'responded'; readonly status: number; readonly body: unknown }

/** `id` is the trace record of the request's message. */
export type StepReport = { readonly id: number; readonly step: RequestStep }
