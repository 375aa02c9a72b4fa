// The protocols between workloads: plain HTTP for containers and probes, and raw TCP for everything else.

import { parseJson } from '../apimachinery/json-value.ts'

export type HttpRequest = {
  readonly method: string
  /** Path with query. */
  readonly path: string
  /** Names in lower case. */
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
  /** With HTTPS, the client's part of the handshake. Servers that do not handle certificates ignore it. */
  readonly handshake?: Handshake | undefined
  /** Sent by a user's own code, which must not reach a real site. */
  readonly isFromProgram?: true
  /** Only on the user's own requests and those made for them: the Services that stand-ins have called on the way. */
  readonly passed?: readonly string[]
  /** Only with `passed`. Without it, a request stands for itself, at the plain cost. */
  readonly load?: RequestLoad
}

export type RequestLoad = {
  /** The target of the user's load, which says what a request costs. Absent from plain traffic. */
  readonly target?: string | undefined
  /** How many of the user's requests it stands for. */
  readonly count: number
  /** The Services that those requests have been charged to already. */
  readonly charged: readonly string[]
}

/** Why an assumed call has failed, at the end of a chain of them. */
export type AssumedFailure = {
  /** `namespace/name` of the pod that made the last call. */
  readonly caller: string
  /** `namespace/name` of each Service that was called, from the responding stand-in on. The last one failed. */
  readonly services: readonly string[]
  /** The key of the caller's setting that names that Service. */
  readonly source: string
  readonly address: string
  readonly reason: string
  readonly atMs: number
}

export type Handshake = {
  readonly serverName: string
  /** The CAs that the client trusts, in PEM; undefined trusts all. */
  readonly authorities: string | undefined
}

export type HttpResponse = {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
  /** The server's certificate, in PEM. If the client does not trust it, no request is sent and the status is 0. */
  readonly certificate?: string | undefined
}

export type Http = {
  readonly name: 'http'
  readonly request: HttpRequest
  readonly response: HttpResponse
  readonly event: never
  readonly upload: never
}

/** A TCP service that is not HTTP (redis, postgres): lines in, lines out. A bare connect is an empty `line`. */
export type Tcp = {
  readonly name: 'tcp'
  readonly request: { readonly line: string }
  readonly response: { readonly line: string }
  readonly event: { readonly line: string }
  readonly upload: { readonly line: string }
}

/** A datagram and its reply. */
export type Udp = Omit<Tcp, 'name'> & { readonly name: 'udp' }

/** An echo request to `IP:0`. The kernel replies. */
export type Icmp = Omit<Tcp, 'name'> & { readonly name: 'icmp' }

/** On a response that a stand-in made up: the name of its image. */
export const standInHeader = 'x-wheelhouse-stand-in'
/** On such a response to the Browser panel: its `StandInFacts` as JSON. */
export const standInFactsHeader = 'x-wheelhouse-stand-in-facts'
/** On a stand-in's 502: the {@link AssumedFailure} as JSON. */
export const assumedFailureHeader = 'x-wheelhouse-assumed-failure'
/** On an error that a stand-in is known to respond with, and that therefore fails an assumed call too. */
export const knownFailureHeader = 'x-wheelhouse-known-failure'
/** Names the gap of the simulation that a response follows from. */
export const gapHeader = 'x-wheelhouse-gap'

/** Undefined unless the payload of an HTTP response reports an assumed call's failure. A user's program may set any header. */
export function assumedFailureOf(response: unknown): AssumedFailure | undefined {
  const text = (response as Partial<HttpResponse> | null | undefined)?.headers?.[assumedFailureHeader]
  const failure = text === undefined ? undefined : (parseJson(text) as Partial<AssumedFailure> | undefined)
  return Array.isArray(failure?.services) && typeof failure.caller === 'string'
    ? (failure as AssumedFailure)
    : undefined
}

/** Any other response shows that something answers. */
export function failsAssumedCall(response: unknown): boolean {
  const headers = (response as Partial<HttpResponse> | null | undefined)?.headers
  return headers?.[knownFailureHeader] !== undefined || assumedFailureOf(response) !== undefined
}

/** Whether the payload of a request was sent only because a stand-in's calls are assumed. */
export function isAssumedRequest(request: unknown): boolean {
  const { isAssumed, passed } = (request ?? {}) as { readonly isAssumed?: true; readonly passed?: readonly string[] }
  return isAssumed === true || (passed?.length ?? 0) > 0
}

/** A Service that a stand-in calls because its settings name it. See well-known/assumed-calls.ts. */
export type AssumedCall = {
  /** `namespace/name`. */
  readonly service: string
  /** The name to look up. */
  readonly host: string
  readonly port: number
  /** The setting's key, or the annotation. It never has the setting's value. */
  readonly source: string
  /** The annotation lists it. */
  readonly isConfirmed?: true
}
