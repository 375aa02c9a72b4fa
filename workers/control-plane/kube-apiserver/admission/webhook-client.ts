// Sends a review to a webhook, at its URL or behind its Service. Like apiserver/pkg/util/webhook/client.go.
import type { ServiceReference, WebhookClientConfig } from '../../../apis/admissionregistration/types.ts'
import type { Service } from '../../../apis/core/types.ts'
import type { Http } from '../../../protocols/http.ts'
import type { Lookup } from './admission.ts'

export type Answer = { readonly body: string; readonly status: number } | { readonly error: string }
export type Caller = Pick<Lookup, 'get' | 'host'>

export function callWebhook(
  clientConfig: WebhookClientConfig,
  seconds: number,
  review: object,
  lookup: Caller,
  answered: (answer: Answer) => void,
): void {
  const place = placeOf(clientConfig, seconds, lookup)
  const failed = (why: string) => answered({ error: `Post "${place.url}": ${why}` })
  if (place.problem !== undefined) return failed(place.problem)
  const headers = {
    'content-type': 'application/json',
    accept: 'application/json, */*',
    'user-agent': 'kube-apiserver-admission',
  }
  lookup.host.network.ask<Http>(
    'http',
    place.address,
    { method: 'POST', path: place.path, headers, body: JSON.stringify(review) },
    ({ status, body }) => answered({ status, body }),
    (error) =>
      failed(
        error.code === 'refused'
          ? `dial tcp ${place.address}: connect: connection refused`
          : 'context deadline exceeded',
      ),
    { timeoutMs: seconds * 1000 },
  )
}

export function readReview<Review>(body: string): Review | undefined {
  try {
    const review: unknown = JSON.parse(body)
    return typeof review === 'object' && review !== null ? (review as Review) : undefined
  } catch {
    return undefined
  }
}

type Place = { readonly url: string; readonly address: string; readonly path: string; readonly problem?: string }

function placeOf(clientConfig: WebhookClientConfig, seconds: number, lookup: Caller): Place {
  const query = `?timeout=${seconds}s`
  if (clientConfig.service) return placeOfService(clientConfig.service, query, lookup)
  const url = clientConfig.url ?? ''
  const [, authority = '', given = ''] = /^https:\/\/([^/?#]+)([^?#]*)/.exec(url) ?? []
  const path = given || '/'
  const address = authority.includes(':') ? authority : `${authority}:443`
  const isAddress = /^\d+\.\d+\.\d+\.\d+:\d+$/.test(address)
  const found = { url: `${url}${given === '' ? '/' : ''}${query}`, address, path: `${path}${query}` }
  const host = address.replace(/:\d+$/, '')
  return isAddress ? found : { ...found, problem: `dial tcp: lookup ${host}: no such host` }
}

function placeOfService(
  { name, namespace, path = '/', port = 443 }: ServiceReference,
  query: string,
  lookup: Caller,
): Place {
  const whole = `${path.startsWith('/') ? '' : '/'}${path}${query}`
  const url = `https://${name}.${namespace}.svc:${port}${whole}`
  const service = lookup.get('services', '', namespace, name) as Service | undefined
  const place = { url, address: `${service?.spec?.clusterIP}:${port}`, path: whole }
  if (!service) return { ...place, problem: `service "${name}" not found` }
  const hasPort = service.spec?.ports?.some((one) => one.port === port)
  if (!hasPort) return { ...place, problem: `no service port ${port} found for service "${name}"` }
  return place
}
