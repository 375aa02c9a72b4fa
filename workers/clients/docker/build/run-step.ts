// RUN: a command in a temporary container, whose changes become a layer.
import { notSupported, parseNotSupported } from '#workers/apimachinery/not-supported.ts'
import type { CachedStep, ContainerSpec, StoredImage } from '#workers/protocols/containerd.ts'
import { buildStepLabel } from '#workers/protocols/registry.ts'
import { ClientError, call } from '#workers/runtime-client/connection.ts'
import { emptyConfig, envList } from '#workers/runtime-client/container-config.ts'
import { stream } from '#workers/runtime-client/streams.ts'
import type { Client } from '../client.ts'
import type { Instruction } from './dockerfile.ts'
import type { Progress } from './progress.ts'
import { explainFailure, explainSkipped } from './stand-in-layer.ts'

export type RunStep = {
  readonly image: StoredImage
  readonly command: readonly string[]
  readonly env: Readonly<Record<string, string>>
  readonly network: ContainerSpec['network']
  readonly hasMounts: boolean
}

export type StepResult = Omit<CachedStep, 'created'>

/** A here-document by itself is the script. After a command, it is left to the shell. */
export function scriptOf({ rest, heredocs }: Instruction): string {
  const [first] = heredocs
  if (!first || !/^<<\S+$/.test(rest)) return [rest, ...heredocs.map(({ name, text }) => text + name)].join('\n')
  const interpreter = /^#!(.*)/.exec(first.text)?.[1]
  return interpreter ? `${interpreter} <<'${first.name}'\n${first.text}${first.name}` : first.text
}

export async function runStep(
  client: Client,
  { image, command, env, network, hasMounts }: RunStep,
  progress: Progress,
): Promise<StepResult> {
  const { host, namespace } = client
  const id = host.random.hex(64)
  const name = `build-${id.slice(0, 12)}`
  const config = { ...emptyConfig(name, image.id), command, envs: envList(env), labels: { [buildStepLabel]: 'true' } }
  const spec = {
    id,
    name,
    config,
    network,
    hostname: 'buildkitsandbox',
    ports: [],
    restart: 'no',
    maxRestarts: 0,
    autoRemove: false,
  } as const
  const remove = async (): Promise<void> => {
    await call(client, { type: 'Tasks.Stop', id, timeoutSeconds: 0 })
    await call(client, { type: 'Containers.Delete', id })
  }
  let isCanceled = false
  let lastOutput = ''
  const onOutput = (kind: 'stdout' | 'stderr', text: string, isUnsupported?: true): void => {
    lastOutput = (lastOutput + text).slice(-1000)
    // It is reported once, in the step's warning.
    if (!(isUnsupported && parseNotSupported(text))) progress.output(kind, text)
  }
  await call(client, { type: 'Containers.Create', spec, image })
  host.onTerminate(() => {
    isCanceled = true
    host.spawn(() => call(client, { type: 'Tasks.Stop', id, timeoutSeconds: 0 }).catch(() => host.exit(130)))
  })
  try {
    const code = await stream(client, { type: 'Tasks.Start', id, attach: { stdin: false }, namespace }, { onOutput })
    if (isCanceled) throw new ClientError('Canceled: context canceled', 130)
    const { layer, unsupported } = await call(client, { type: 'Containers.Diff', id })
    const skipped = unsupported && explainSkipped(image, unsupported.feature)
    if (code === 0) return { layer, standIn: skipped ?? (hasMounts ? notSupported('RUN --mount') : undefined) }
    const reason = skipped ?? explainFailure(image, lastOutput, hasMounts)
    const alwaysFails = /(&&|;|\n)\s*(exit [1-9]\d*|false)\s*$/.test(command.at(-1) ?? '')
    if (!reason || alwaysFails)
      throw new ClientError(
        `process ${JSON.stringify(command.join(' '))} did not complete successfully: exit code: ${code}`,
      )
    return { layer, standIn: `${reason}, and its script stopped with exit code ${code}` }
  } finally {
    await remove()
    for (const signal of ['INT', 'TERM']) host.onSignal(signal, undefined)
  }
}
