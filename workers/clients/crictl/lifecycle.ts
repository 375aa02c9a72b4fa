// The crictl commands that pull, stop and remove.

import { encodeBase64 } from '../../apimachinery/base64.ts'
import type { ParsedLine } from '../../lib/flags/pflag.ts'
import { ClientError } from '../../runtime-client/connection.ts'
import {
  ask,
  containersOf,
  findContainer,
  findSandbox,
  imagesOf,
  pinnedImageId,
  type Runtime,
  sandboxesOf,
} from './runtime.ts'

export function pullImage(runtime: Runtime, line: ParsedLine): Promise<number> {
  const credentials = [...line.flags.all('auth'), ...line.flags.all('creds').map(encodeBase64)]
  return forEachTarget(
    runtime,
    line,
    async (image) =>
      `Image is up to date for ${(await ask<'PullImage'>(runtime, { type: 'PullImage', image, credentials })).imageRef}`,
  )
}

export async function removeImages(runtime: Runtime, line: ParsedLine): Promise<number> {
  const inUse = new Set(
    line.flags.bool('prune')
      ? [await pinnedImageId(runtime), ...(await containersOf(runtime)).map(({ imageRef }) => imageRef)]
      : [],
  )
  const unused = (await imagesOf(runtime)).filter(
    ({ id, repoDigests }) => ![id, ...repoDigests].some((ref) => inUse.has(ref)),
  )
  const remove = async (name: string) => {
    const image =
      unused.find(({ id }) => id === name) ??
      (await ask<'ImageStatus'>(runtime, { type: 'ImageStatus', image: name })).image
    if (!image) throw new ClientError(`no such image ${name}`)
    await ask(runtime, { type: 'RemoveImage', image: image.id })
    return image.repoTags.map((tag) => `Deleted: ${tag}`).join('\n')
  }
  return forEachTarget(runtime, line, remove, unused)
}

export async function stopContainers(runtime: Runtime, line: ParsedLine): Promise<number> {
  const stop = async (id: string) => {
    await ask(runtime, {
      type: 'StopContainer',
      containerId: (await findContainer(runtime, id)).id,
      timeoutSeconds: line.flags.int('timeout'),
    })
    return id
  }
  return forEachTarget(runtime, line, stop, await containersOf(runtime))
}

export async function removeContainers(runtime: Runtime, line: ParsedLine): Promise<number> {
  const remove = async (id: string) => {
    const { id: containerId, state } = await findContainer(runtime, id)
    if (state === 'CONTAINER_RUNNING') {
      if (!line.flags.bool('force')) throw new ClientError(`container "${id}" is running, please stop it first`)
      await ask(runtime, { type: 'StopContainer', containerId, timeoutSeconds: 0 })
    }
    await ask(runtime, { type: 'RemoveContainer', containerId })
    return id
  }
  return forEachTarget(runtime, line, remove, await containersOf(runtime))
}

export function stopSandboxes(runtime: Runtime, line: ParsedLine): Promise<number> {
  return forEachTarget(runtime, line, async (id) => {
    await ask(runtime, { type: 'StopPodSandbox', sandboxId: (await findSandbox(runtime, id)).id })
    return `Stopped sandbox ${id}`
  })
}

export async function removeSandboxes(runtime: Runtime, line: ParsedLine): Promise<number> {
  const remove = async (id: string) => {
    const { id: sandboxId, state } = await findSandbox(runtime, id)
    if (state === 'SANDBOX_READY') {
      if (!line.flags.bool('force')) throw new ClientError(`pod sandbox "${id}" is running, please stop it first`)
      await ask(runtime, { type: 'StopPodSandbox', sandboxId })
    }
    await ask(runtime, { type: 'RemovePodSandbox', sandboxId })
    return `Removed sandbox ${id}`
  }
  return forEachTarget(runtime, line, remove, await sandboxesOf(runtime))
}

/** Prints the result for each argument, or for `all` with --all or --prune. A failure does not stop the rest. */
export async function forEachTarget(
  { host: { stdio } }: Runtime,
  { args, flags }: ParsedLine,
  act: (id: string) => Promise<string>,
  all: readonly { readonly id: string }[] = [],
): Promise<number> {
  const isAll = flags.bool('all') || flags.bool('prune')
  if (!isAll && args.length === 0) throw new ClientError('ID cannot be empty')
  let code = 0
  for (const id of isAll ? all.map((one) => one.id) : args) {
    try {
      stdio.stdout(`${await act(id)}\n`)
    } catch (error) {
      if (!(error instanceof ClientError)) throw error
      stdio.error(`E: ${error.message}\n`)
      code = 1
    }
  }
  return code
}
