// What crictl asks the container runtime, and how it finds what an id or its beginning stands for.

import type { Container, Cri, CriRequest, CriResponse, Image, PodSandbox } from '../../protocols/cri.ts'
import type { Host } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'

/** A connection to the socket that crictl was given. */
export type Runtime = { readonly host: Host; readonly endpoint: string; readonly address: string }

/** A refusal of the runtime, or of crictl itself. */
export class CrictlError extends Error {}

export async function ask<T extends CriResponse['type']>(
  runtime: Runtime,
  request: CriRequest,
): Promise<Extract<CriResponse, { type: T }>> {
  const { host, endpoint, address } = runtime
  const answer = await host.network.call<Cri>('cri', address, request).catch((error: unknown) => {
    if (!(error instanceof NetworkError)) throw error
    // A runtime that is not running leaves no socket.
    const reason =
      error.code === 'refused'
        ? `dial unix ${endpoint.replace('unix://', '')}: connect: no such file or directory`
        : error.message
    throw new CrictlError(
      `validate service connection: validate CRI v1 runtime API for endpoint "${endpoint}": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: ${reason}"`,
    )
  })
  if (answer.type === 'error') throw new CrictlError(`rpc error: code = ${answer.code} desc = ${answer.message}`)
  return answer as Extract<CriResponse, { type: T }>
}

export async function containersOf(runtime: Runtime): Promise<readonly Container[]> {
  return (await ask<'ListContainers'>(runtime, { type: 'ListContainers' })).containers
}

export async function sandboxesOf(runtime: Runtime): Promise<readonly PodSandbox[]> {
  return (await ask<'ListPodSandbox'>(runtime, { type: 'ListPodSandbox' })).items
}

export async function imagesOf(runtime: Runtime): Promise<readonly Image[]> {
  return (await ask<'ListImages'>(runtime, { type: 'ListImages' })).images
}

export async function findContainer(runtime: Runtime, id: string): Promise<Container> {
  return withId('container', id, await containersOf(runtime))
}

export async function findSandbox(runtime: Runtime, id: string): Promise<PodSandbox> {
  return withId('sandbox', id, await sandboxesOf(runtime))
}

function withId<T extends { readonly id: string }>(what: string, id: string, all: readonly T[]): T {
  if (id === '') throw new CrictlError('ID cannot be empty')
  const found = all.find((one) => one.id.startsWith(id))
  if (found) return found
  throw new CrictlError(
    `rpc error: code = NotFound desc = an error occurred when try to find ${what} "${id}": not found`,
  )
}
