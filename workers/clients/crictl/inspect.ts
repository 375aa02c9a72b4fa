// crictl inspect, inspecti and inspectp: what the runtime knows of one container, image or pod, as JSON.
import { ask, CrictlError, findContainer, findSandbox, type Runtime } from './runtime.ts'

const runtimeType = 'io.containerd.runc.v2'

export async function inspectContainer(runtime: Runtime, id: string): Promise<unknown> {
  const { config, ...container } = await findContainer(runtime, id)
  const { command, args, envs, image, workingDir } = config
  return {
    info: {
      config: { args, command, envs, image: { image }, metadata: config.metadata, working_dir: workingDir },
      runtimeType,
      sandboxID: container.sandboxId,
      snapshotter: 'overlayfs',
    },
    status: {
      annotations: config.annotations,
      createdAt: dateOf(container.createdAtMs),
      exitCode: container.exitCode,
      finishedAt: dateOf(container.finishedAtMs),
      id: container.id,
      image: { image },
      imageRef: container.imageRef,
      labels: config.labels,
      message: container.message,
      metadata: config.metadata,
      mounts: config.mounts.map(({ containerPath, hostPath, readonly }) => ({ containerPath, hostPath, readonly })),
      reason: container.reason,
      startedAt: dateOf(container.startedAtMs),
      state: container.state,
    },
  }
}

export async function inspectSandbox(runtime: Runtime, id: string): Promise<unknown> {
  const { config, state, createdAtMs, ip, ...sandbox } = await findSandbox(runtime, id)
  const { annotations, labels, metadata } = config
  return {
    info: { runtimeType },
    status: { annotations, createdAt: dateOf(createdAtMs), id: sandbox.id, labels, metadata, network: { ip }, state },
  }
}

export async function inspectImage(runtime: Runtime, name: string): Promise<unknown> {
  const { image } = await ask<'ImageStatus'>(runtime, { type: 'ImageStatus', image: name })
  if (!image) throw new CrictlError(`no such image "${name}" present`)
  const { id, repoDigests, repoTags, sizeBytes } = image
  return { status: { id, pinned: false, repoDigests, repoTags, size: `${sizeBytes}` } }
}

/** Go's zero time stands for what has not been yet. */
function dateOf(unixMs: number): string {
  return unixMs === 0 ? '1970-01-01T00:00:00Z' : new Date(unixMs).toISOString()
}
