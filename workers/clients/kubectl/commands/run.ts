// kubectl run: creates a pod from an image, and optionally attaches to it. Like kubectl/pkg/cmd/run.

import { parseImageReference } from '#workers/apimachinery/image-reference.ts'
import { at, isObject, type JsonObject, listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import type { Pod } from '#workers/apis/core/types.ts'
import { recordFlags } from '../change-cause.ts'
import type { Command, Context } from '../command.ts'
import { create, inNamespace, meta, parseLabels, withSavedConfig } from '../creation.ts'
import { sendDelete } from '../deletion.ts'
import { CommandError, fail } from '../errors.ts'
import { dryRunFlags, managerFlags, outputFlags } from '../flag-sets.ts'
import { overrideFlags, withOverrides } from '../overrides.ts'
import { DonePrinter, dryRunOf } from '../printers/printer.ts'
import type { Named } from '../resource/discovery.ts'
import { podKind, serviceKind } from '../resource/kinds.ts'
import { attachOrShowLogs, showLogs } from '../streams/attaching.ts'
import { waitForPod } from '../streams/pod-wait.ts'
import { deleteOptions } from './delete.ts'

export const run: Command = {
  name: 'run',
  short: 'Create and run a particular image in a pod.',
  usage:
    'NAME --image=image [--env="key=value"] [--port=port] [--dry-run=server|client] [--overrides=inline-json] [--command] -- [COMMAND] [args...] [options]',
  flags: {
    ...outputFlags,
    ...recordFlags,
    ...dryRunFlags,
    ...managerFlags('kubectl-run'),
    image: { type: 'string', value: '', required: true, help: 'The image for the container to run' },
    'image-pull-policy': { type: 'string', value: '', help: 'Always, Never or IfNotPresent' },
    annotations: { type: 'array', help: 'Annotations to apply to the pod' },
    labels: { type: 'string', short: 'l', value: '', help: 'Comma separated labels to apply to the pod' },
    env: { type: 'array', help: 'Environment variables to set in the container' },
    port: { type: 'string', value: '', help: 'The port that this container exposes' },
    filename: {
      type: 'list',
      short: 'f',
      value: '',
      deprecated: 'it is ignored by kubectl run and will be removed in a future release',
    },
    kustomize: { type: 'string', short: 'k', value: '', help: 'Accepted as by kubectl delete, for --rm' },
    recursive: { type: 'bool', short: 'R', value: 'false', help: 'Accepted as by kubectl delete, for --rm' },
    cascade: {
      type: 'string',
      value: 'background',
      bare: 'background',
      help: 'background, orphan or foreground; with --rm',
    },
    force: { type: 'bool', value: 'false', help: 'Remove the pod from the API at once; with --rm' },
    'grace-period': { type: 'int', value: '-1', help: 'Seconds given to terminate gracefully; with --rm' },
    timeout: { type: 'duration', value: '0s', help: 'How long to wait for the deletion; with --rm' },
    wait: { type: 'bool', value: 'false', help: 'Wait for the deletion; with --rm' },
    'detach-keys': { type: 'string', value: 'ctrl-p,ctrl-q', help: 'Keys that end the session without the process' },
    expose: { type: 'bool', value: 'false', help: 'Create a ClusterIP service for the pod; needs --port' },
    restart: { type: 'string', value: 'Always', help: 'Always, OnFailure or Never' },
    command: { type: 'bool', value: 'false', help: "Use the words after -- as the container's command, not its args" },
    privileged: { type: 'bool', value: 'false', help: 'Run the container in privileged mode' },
    ...overrideFlags,
    stdin: { type: 'bool', short: 'i', value: 'false', help: 'Keep stdin open on the container, and attach to it' },
    tty: { type: 'bool', short: 't', value: 'false', help: 'Allocate a TTY' },
    attach: { type: 'bool', value: 'false', help: 'Attach to the pod once it runs; the default with -i' },
    'leave-stdin-open': { type: 'bool', value: 'false', help: 'Leave stdin open after the first attach completes' },
    rm: { type: 'bool', value: 'false', help: 'Delete the pod after it exits' },
    quiet: { type: 'bool', short: 'q', value: 'false', help: 'Suppress prompt messages' },
    'save-config': { type: 'bool', value: 'false', help: 'Keep the configuration for a later apply' },
    'pod-running-timeout': { type: 'duration', value: '1m0s', help: 'How long to wait for the pod' },
  },
  async run(context) {
    const { flags } = context
    const dryRun = dryRunOf(context)
    const [name = ''] = context.args
    const args = context.args.slice(1)
    const attaches = flags.has('attach') ? flags.bool('attach') : flags.bool('stdin')
    check(context, attaches, dryRun !== 'none')
    const printer = new DonePrinter(context, dryRun, dryRun === 'client')
    const pod = withOverrides(context, inNamespace(context, podKind, podObject(context, name, args)))
    // Pod is looked up in discovery even if nothing will be created.
    const { discovery } = context.client()
    discovery.attempts = 1
    await discovery.ofKind('v1', 'Pod')
    const body = dryRun === 'client' ? pod : withSavedConfig(context, pod)
    const created = await create(context, podKind, body, dryRun)
    let exposed: JsonObject | undefined
    if (flags.bool('expose')) {
      const service = inNamespace(context, serviceKind, serviceObject(context, name, pod))
      exposed = await create(context, serviceKind, service, dryRun)
    }
    if (attaches) return runAttached(context, created, exposed)
    printer.done(podKind, name, 'created', created)
    if (exposed) printer.done(serviceKind, name, 'created', exposed)
  },
}

function check({ flags, args, dashAt }: Context, attaches: boolean, dry: boolean): void {
  const [image, restart, policy] = [flags.string('image'), flags.string('restart'), flags.string('image-pull-policy')]
  if (!['Always', 'OnFailure', 'Never'].includes(restart))
    fail(`invalid restart policy: ${restart}, valid values are: Always, OnFailure, Never`)
  if (!['', 'Always', 'Never', 'IfNotPresent'].includes(policy))
    fail(`invalid image pull policy: ${policy}, valid values are: Always, IfNotPresent, Never`)
  if (args.length === 0 || dashAt === 0) fail('NAME is required for run')
  if (image === '') fail('--image is required')
  if (!parseImageReference(image)) fail(`invalid image name "${image}": invalid reference format`)
  if (flags.bool('tty') && !flags.bool('stdin')) fail('-i/--stdin is required for containers with -t/--tty=true')
  if (flags.bool('expose') && flags.string('port') === '') fail('--port must be set when exposing a service')
  if (!/^([-+]?\d+)?$/.test(flags.string('port'))) fail('--port must be a number')
  if (flags.bool('rm') && !attaches) fail('--rm should only be used for attached containers')
  if (attaches && dry)
    fail("--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)")
}

function podObject({ flags }: Context, name: string, args: readonly string[]): JsonObject {
  const labels = flags.string('labels') === '' ? { run: name } : parseLabels(flags.string('labels'))
  const annotations = parseLabels(flags.all('annotations').join(','))
  const env = flags.all('env').map((text) => {
    const equals = text.indexOf('=')
    if (equals < 1) fail(`invalid env: ${text}`)
    const value = text.slice(equals + 1)
    return { name: text.slice(0, equals), ...(value === '' ? {} : { value }) }
  })
  const port = flags.string('port')
  const policy = flags.string('image-pull-policy')
  const container = {
    name,
    image: flags.string('image'),
    ...(args.length > 0 ? { [flags.bool('command') ? 'command' : 'args']: args } : {}),
    ...(port === '' ? {} : { ports: [{ containerPort: Number(port) }] }),
    ...(env.length > 0 ? { env } : {}),
    resources: {},
    ...(policy ? { imagePullPolicy: policy } : {}),
    ...(flags.bool('privileged') ? { securityContext: { privileged: true } } : {}),
    ...(flags.bool('stdin') ? { stdin: true, ...(flags.bool('leave-stdin-open') ? {} : { stdinOnce: true }) } : {}),
    ...(flags.bool('tty') ? { tty: true } : {}),
  }
  return {
    kind: 'Pod',
    apiVersion: 'v1',
    metadata: { ...meta(name, labels), ...(Object.keys(annotations).length > 0 ? { annotations } : {}) },
    spec: { containers: [container], restartPolicy: flags.string('restart'), dnsPolicy: 'ClusterFirst' },
    status: {},
  }
}

function serviceObject({ flags }: Context, name: string, pod: JsonObject): JsonObject {
  const metadata = pod['metadata']
  const labels = isObject(metadata) && isObject(metadata['labels']) ? metadata['labels'] : {}
  const port = Number(flags.string('port'))
  const own = flags.string('labels') === '' ? { name } : { name, labels }
  return {
    kind: 'Service',
    apiVersion: 'v1',
    metadata: own,
    spec: { ports: [{ protocol: 'TCP', port, targetPort: port }], selector: labels },
    status: { loadBalancer: {} },
  }
}

/** Attaches to the pod once it runs, and reports its exit status unless it restarts indefinitely. */
async function runAttached(context: Context, created: JsonObject, expose: JsonObject | undefined): Promise<void> {
  const { flags } = context
  let failure: unknown
  try {
    await attachAndWait(context, created)
  } catch (error) {
    failure = error
  }
  if (flags.bool('rm')) {
    await remove(context, podKind, created)
    if (expose) await remove(context, serviceKind, expose)
  }
  if (failure) throw failure
}

async function attachAndWait(context: Context, created: JsonObject): Promise<void> {
  const { flags } = context
  const name = stringAt(created, 'metadata', 'name')
  const namespace = stringAt(created, 'metadata', 'namespace')
  const timeoutMs = flags.duration('pod-running-timeout')
  const wait = (fits: (pod: JsonObject) => boolean) => waitForPod(context.client(), namespace, name, fits, timeoutMs)
  const running = await wait((pod) => isCompleted(pod) || isReady(pod))
  if (!running) return fail('timed out waiting for the condition')
  const request = {
    pod: running as unknown as Pod,
    container: '',
    stdin: flags.bool('stdin'),
    tty: flags.bool('tty'),
    quiet: flags.bool('quiet'),
    detachKeys: flags.string('detach-keys'),
  }
  await (isCompleted(running) ? showLogs(context, request) : attachOrShowLogs(context, request))
  const restart = flags.string('restart')
  if (restart === 'Always' || flags.bool('leave-stdin-open')) return
  const isOver = (pod: JsonObject) => isCompleted(pod) && (restart === 'Never' || phaseOf(pod) === 'Succeeded')
  const ended = await wait(isOver)
  if (!ended) fail('timed out waiting for the condition')
  if (phaseOf(ended) === 'Failed') reportFailure(ended, namespace, name)
}

function phaseOf(pod: JsonObject | undefined): string {
  return stringAt(pod, 'status', 'phase')
}

function isCompleted(pod: JsonObject): boolean {
  return phaseOf(pod) === 'Succeeded' || phaseOf(pod) === 'Failed'
}

function isReady(pod: JsonObject): boolean {
  const conditions = listAt(pod, 'status', 'conditions').filter(isObject)
  return phaseOf(pod) === 'Running' && conditions.some((one) => one['type'] === 'Ready' && one['status'] === 'True')
}

function reportFailure(pod: JsonObject | undefined, namespace: string, name: string): never {
  const [first] = listAt(pod, 'status', 'containerStatuses')
  const terminated = at(first, 'state', 'terminated')
  const code = at(terminated, 'exitCode')
  if (typeof code !== 'number' || code === 0) fail(`pod ${namespace}/${name} failed with unknown exit code`)
  const [reason, message] = [stringAt(terminated, 'reason'), stringAt(terminated, 'message')]
  throw new CommandError(`pod ${namespace}/${name} terminated (${reason})\n${message}`, Number(code))
}

async function remove(context: Context, kind: Named, object: JsonObject): Promise<void> {
  const info = {
    resource: {
      ...kind,
      singular: kind.kind.toLowerCase(),
      shortNames: [],
      categories: [],
      verbs: [],
      subresources: [],
    },
    name: stringAt(object, 'metadata', 'name'),
    namespace: stringAt(object, 'metadata', 'namespace'),
    object,
    source: '',
  }
  await sendDelete(context.client(), info, deleteOptions(context).body)
  const what = `${info.resource.singular} "${info.name}" deleted from ${info.namespace} namespace`
  if (!context.flags.bool('quiet')) context.out(`${what}\n`)
}
