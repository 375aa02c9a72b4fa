// Calls mutating and validating admission webhooks over the simulated network. If a call fails, the webhook's failure
// policy decides whether the write is rejected. Like apiserver/pkg/admission/plugin/webhook.
import { decodeBase64 } from '#workers/apimachinery/base64.ts'
import { sameJson } from '#workers/apimachinery/deep-equal.ts'
import { applyJsonPatch } from '#workers/apimachinery/json-patch.ts'
import type { Status } from '#workers/apimachinery/meta-types.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import { badRequestStatus, internalErrorStatus } from '#workers/apimachinery/status-error.ts'
import type {
  MutatingWebhook,
  MutatingWebhookConfiguration,
  ValidatingWebhook,
  ValidatingWebhookConfiguration,
} from '#workers/apis/admissionregistration/types.ts'
import { warn } from '../endpoints/request-context.ts'
import { reject } from '../status-error.ts'
import type { AdmissionPlugin, Attributes, Lookup } from './admission.ts'
import { meets, requestOf, typed, valuesOf } from './cel-conditions.ts'
import { isExempt, matchesRule, matchesSelectors } from './matching.ts'
import { callWebhook, readReview, type WebhookResponse } from './webhook-client.ts'

type Hook = MutatingWebhook | ValidatingWebhook
type Review = {
  readonly response?: {
    readonly uid?: string
    readonly allowed?: boolean
    readonly status?: Partial<Status>
    readonly patch?: string
    readonly patchType?: string
    readonly warnings?: readonly string[]
  }
}

const group = 'admissionregistration.k8s.io'
const defaultSeconds = 10

/** By request: the object as each webhook left it. */
const outputs = new WeakMap<Attributes['context'], Map<string, KubeObject>>()

/** Mutating webhooks run in sequence, each on the result of the previous one. */
export const mutating: Omit<AdmissionPlugin, 'name'> = {
  admit: (attributes, object, lookup) => {
    if (isExempt(attributes)) return object
    const { context, operation, namespace, name, isSecondRound } = attributes
    const left = outputs.get(context) ?? new Map<string, KubeObject>()
    outputs.set(context, left)
    const configurations = lookup.list('mutatingwebhookconfigurations', group, '')
    let changed = object
    for (const { metadata, webhooks = [] } of configurations as unknown as MutatingWebhookConfiguration[])
      for (const hook of webhooks) {
        const present = { ...attributes, object: changed }
        const key = `${operation} ${namespace}/${name} ${metadata.name} ${hook.name}`
        if (isSecondRound && !isAskedAgain(hook, left.get(key), changed)) continue
        if (!isFor(hook, present, lookup)) continue
        const ask = (onResponse: (response: WebhookResponse) => void) => call(hook, present, lookup, onResponse)
        const response = lookup.callOnce<WebhookResponse>(
          attributes,
          `mutating ${isSecondRound ? 'again ' : ''}${metadata.name} ${hook.name}`,
          ask,
        )
        changed = patched(hook, present, changed, verdictOf(hook, present, response))
        left.set(key, changed)
      }
    return changed
  },
}

/** Validating webhooks run in parallel. The first rejection in their order is reported. */
export const validating: Omit<AdmissionPlugin, 'name'> = {
  validate: (attributes, lookup) => {
    if (isExempt(attributes)) return
    const configurations = lookup.list('validatingwebhookconfigurations', group, '')
    const hooks = (configurations as unknown as ValidatingWebhookConfiguration[])
      .flatMap(({ webhooks = [] }) => webhooks)
      .filter((hook) => isFor(hook, attributes, lookup))
    if (hooks.length === 0) return
    const responses = lookup.callOnce<readonly WebhookResponse[]>(attributes, 'validating', (onResponse) => {
      const collected = new Map<number, WebhookResponse>()
      for (const [index, hook] of hooks.entries())
        call(hook, attributes, lookup, (response) => {
          collected.set(index, response)
          if (collected.size === hooks.length) onResponse(hooks.map((_, i) => collected.get(i) as WebhookResponse))
        })
    })
    for (const [index, hook] of hooks.entries()) verdictOf(hook, attributes, responses[index] as WebhookResponse)
  },
}

/** A webhook with `IfNeeded` is reinvoked if the object has changed since its last call. */
function isAskedAgain(hook: MutatingWebhook, left: KubeObject | undefined, object: KubeObject): boolean {
  return hook.reinvocationPolicy === 'IfNeeded' && left !== undefined && !sameJson(left, object)
}

function isFor(hook: Hook, attributes: Attributes, lookup: Lookup): boolean {
  if (!(hook.rules ?? []).some((rule) => matchesRule(rule, attributes))) return false
  if (!matchesSelectors(hook, attributes, lookup)) return false
  if (!hook.matchConditions?.length) return true
  const condition = meets(hook.matchConditions, valuesOf(attributes, lookup))
  if ('met' in condition) return condition.met
  if (hook.failurePolicy === 'Ignore') return false
  return reject(internalErrorStatus(`failed evaluating match conditions of webhook "${hook.name}": ${condition.error}`))
}

function call(
  hook: Hook,
  attributes: Attributes,
  lookup: Lookup,
  onResponse: (response: WebhookResponse) => void,
): void {
  const { dryRun, object, old } = attributes
  if (dryRun && hook.sideEffects !== 'None' && hook.sideEffects !== 'NoneOnDryRun')
    return onResponse({ status: 200, body: rejection(`admission webhook "${hook.name}" does not support dry run`) })
  const request = {
    uid: uidOf(attributes),
    ...requestOf(attributes),
    object: attributes.payload ?? typed(object, attributes),
    oldObject: typed(old, attributes),
  }
  const review = { kind: 'AdmissionReview', apiVersion: 'admission.k8s.io/v1', request }
  callWebhook(hook.clientConfig, hook.timeoutSeconds ?? defaultSeconds, review, lookup, onResponse)
}

/** The UID of a review is derived from the object and the operation, so it is stable for one write. */
function uidOf({ object, old, operation }: Attributes): string {
  return `${(object ?? old)?.metadata.uid ?? ''}-${operation.toLowerCase()}`
}

/** Returns the response if it allows the write, and undefined if a failure is ignored. Otherwise it throws. */
function verdictOf(hook: Hook, { context }: Attributes, reply: WebhookResponse): Review['response'] {
  const ignored = hook.failurePolicy === 'Ignore'
  const failed = (why: string): undefined => {
    if (!ignored) reject(internalErrorStatus(`failed calling webhook "${hook.name}": ${why}`))
  }
  if ('error' in reply) return failed(`failed to call webhook: ${reply.error}`)
  const response = readReview<Review>(reply.body)?.response
  if (reply.status >= 400)
    return failed('failed to call webhook: the server rejected our request for an unknown reason')
  if (!response)
    return failed(
      'received invalid webhook response: expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview',
    )
  for (const text of response.warnings ?? []) warn(context, text)
  if (response.allowed === true) return response
  return reject(denial(hook.name, response.status ?? {}))
}

/** Like webhookerrors.ToStatusErr. */
function denial(name: string, given: Partial<Status>): Status {
  const denied = `admission webhook "${name}" denied the request`
  const why = given.message || given.reason
  const message = why ? `${denied}: ${why}` : `${denied} without explanation`
  return {
    ...badRequestStatus(message),
    reason: '',
    ...given,
    status: 'Failure',
    message,
    code: Math.max(given.code ?? 0, 400),
  }
}

function rejection(message: string): string {
  return JSON.stringify({ response: { allowed: false, status: { message } } })
}

function patched(hook: Hook, { kind }: Attributes, object: KubeObject, response: Review['response']): KubeObject {
  if (!response?.patch) return object
  try {
    const patch = JSON.parse(decodeBase64(response.patch) ?? '')
    const next = kind.defaults(applyJsonPatch(object, patch) as KubeObject)
    return sameJson(next, object) ? object : next
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error)
    return reject(internalErrorStatus(`admission webhook "${hook.name}" sent a patch that can't be applied: ${why}`))
  }
}
