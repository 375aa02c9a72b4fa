// crictl runp, create, start and run: pods and containers from configuration files, without a kubelet.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { readYamlDocuments } from '../../apimachinery/yaml-reader.ts'
import type { ParsedLine } from '../../lib/flags/pflag.ts'
import { configLines } from '../../os/kernel/config-files.ts'
import type { ContainerConfig, PodSandboxConfig } from '../../protocols/cri.ts'
import { ClientError } from '../../runtime-client/connection.ts'
import { emptyConfig, privilegedConfig } from '../../runtime-client/container-config.ts'
import { forEachTarget } from './lifecycle.ts'
import { ask, findContainer, findSandbox, type Runtime } from './runtime.ts'

/** The mode of `namespace_options` that shares a namespace with the node. */
const nodeMode = 2

/** One object of a configuration file. Reading a field checks its type, and `finish` rejects the fields that were not read. */
class Fields {
  readonly #values: Readonly<Record<string, unknown>>
  readonly #path: string
  readonly #read = new Set<string>()
  readonly #children: Fields[] = []

  constructor(value: unknown, path: string) {
    if (typeof value !== 'object' || value === null || Array.isArray(value))
      throw new ClientError(`${path} must be an object`)
    this.#values = { ...value }
    this.#path = path
  }

  get<T extends string | number | boolean | unknown[] | object>(key: string, fallback: T): T {
    this.#read.add(key)
    const value = this.#values[key] ?? fallback
    if (typeof value === typeof fallback && Array.isArray(value) === Array.isArray(fallback)) return value as T
    throw new ClientError(`${this.#path}.${key} must be of type ${Array.isArray(fallback) ? 'array' : typeof fallback}`)
  }

  texts(key: string): string[] {
    return this.get<unknown[]>(key, []).map(String)
  }

  map(key: string): Record<string, string> {
    return Object.fromEntries(Object.entries(this.get(key, {})).map(([name, value]) => [name, `${value}`]))
  }

  child(key: string, value: unknown = this.get(key, {})): Fields {
    const child = new Fields(value, `${this.#path}.${key}`)
    this.#children.push(child)
    return child
  }

  list(key: string): Fields[] {
    return this.get<unknown[]>(key, []).map((value) => this.child(key, value))
  }

  finish(): void {
    const unread = Object.keys(this.#values).find((key) => !this.#read.has(key))
    if (unread) throw new ClientError(notSupported(`${this.#path}.${unread}`))
    for (const child of this.#children) child.finish()
  }
}

function load<T>({ host }: Runtime, path: string, read: (file: Fields) => T): T {
  const text = host.fs.tryRead(path)
  if (text === undefined) throw new ClientError(`config at ${path} not found`)
  const { documents, errors } = readYamlDocuments(text)
  if (errors[0]) throw new ClientError(`load ${path}: ${errors[0].message}`)
  const file = new Fields(documents[0]?.value, `${path}: config`)
  const config = read(file)
  file.finish()
  return config
}

function sandboxConfig(runtime: Runtime, path: string): PodSandboxConfig {
  return load(runtime, path, (file) => {
    const [meta, linux, dns] = [file.child('metadata'), file.child('linux'), file.child('dns_config')]
    const [name = '', namespace = '', uid = ''] = ['name', 'namespace', 'uid'].map((key) => meta.get<string>(key, ''))
    if (!name || !namespace || !uid)
      throw new ClientError('load podSandboxConfig: name, namespace or uid is not in metadata')
    // Unlike containerd: logs are always under /var/log/pods.
    file.get('log_directory', '')
    const hostNetwork =
      linux.child('security_context').child('namespace_options').get<number>('network', 0) === nodeMode
    const cgroupParent = linux.get<string>('cgroup_parent', '')
    const servers = configLines(runtime.host.fs.tryRead('/etc/resolv.conf')).flatMap(
      (line) => /^nameserver\s+(\S+)/.exec(line)?.[1] ?? [],
    )
    return {
      metadata: { name, namespace, uid, attempt: meta.get<number>('attempt', 0) },
      hostname: file.get<string>('hostname', runtime.host.hostname),
      labels: file.map('labels'),
      annotations: file.map('annotations'),
      hostNetwork,
      dns: {
        servers: dns.get<unknown[]>('servers', servers).map(String),
        searches: dns.texts('searches'),
        options: dns.texts('options'),
      },
      hosts: [],
      ...(cgroupParent && { cgroupParent }),
      portMappings: file.list('port_mappings').map((one) => ({
        hostPort: one.get<number>('host_port', 0),
        containerPort: one.get<number>('container_port', 0),
        hostIp: one.get<string>('host_ip', ''),
        protocol: ['TCP', 'UDP', 'SCTP'][one.get<number>('protocol', 0)] ?? 'TCP',
      })),
    }
  })
}

function containerConfig(runtime: Runtime, path: string): ContainerConfig {
  return load(runtime, path, (file) => {
    const [meta, linux] = [file.child('metadata'), file.child('linux')]
    const name = meta.get<string>('name', '')
    if (name === '') throw new ClientError('load container config: name is not in metadata')
    file.get('log_path', '')
    return {
      ...emptyConfig(name, file.child('image').get<string>('image', '')),
      metadata: { name, attempt: meta.get<number>('attempt', 0) },
      command: file.texts('command'),
      args: file.texts('args'),
      workingDir: file.get<string>('working_dir', ''),
      envs: file.list('envs').map((one) => ({ key: one.get<string>('key', ''), value: one.get<string>('value', '') })),
      mounts: file.list('mounts').map((one) => ({
        containerPath: one.get<string>('container_path', ''),
        hostPath: one.get<string>('host_path', ''),
        readonly: one.get<boolean>('readonly', false),
      })),
      labels: file.map('labels'),
      annotations: file.map('annotations'),
      memoryLimitBytes: linux.child('resources').get<number>('memory_limit_in_bytes', 0),
      stdin: file.get<boolean>('stdin', false),
      tty: file.get<boolean>('tty', false),
      ...(linux.child('security_context').get<boolean>('privileged', false) && privilegedConfig),
    }
  })
}

function expectArguments({ args }: ParsedLine, usage: string): readonly string[] {
  if (args.length !== usage.split(' ').length) throw new ClientError(`expected arguments: ${usage}`)
  return args
}

async function runSandbox(runtime: Runtime, path: string, { flags }: ParsedLine): Promise<string> {
  const handler = flags.has('runtime') && { runtimeHandler: flags.string('runtime') }
  return (
    await ask<'RunPodSandbox'>(runtime, { type: 'RunPodSandbox', config: sandboxConfig(runtime, path), ...handler })
  ).sandboxId
}

async function createIn(runtime: Runtime, sandboxId: string, config: ContainerConfig, pulls: boolean): Promise<string> {
  if (pulls) await ask(runtime, { type: 'PullImage', image: config.image })
  return (await ask<'CreateContainer'>(runtime, { type: 'CreateContainer', sandboxId, config })).containerId
}

function print({ host }: Runtime, id: string): number {
  host.stdio.stdout(`${id}\n`)
  return 0
}

export async function runPod(runtime: Runtime, line: ParsedLine): Promise<number> {
  const [path = ''] = expectArguments(line, 'pod-config.[json|yaml]')
  return print(runtime, await runSandbox(runtime, path, line))
}

export async function createContainer(runtime: Runtime, line: ParsedLine): Promise<number> {
  const [pod = '', path = '', podPath = ''] = expectArguments(
    line,
    'POD container-config.[json|yaml] pod-config.[json|yaml]',
  )
  const config = containerConfig(runtime, path)
  sandboxConfig(runtime, podPath)
  return print(
    runtime,
    await createIn(runtime, (await findSandbox(runtime, pod)).id, config, line.flags.bool('with-pull')),
  )
}

export async function runContainer(runtime: Runtime, line: ParsedLine): Promise<number> {
  const [path = '', podPath = ''] = expectArguments(line, 'container-config.[json|yaml] pod-config.[json|yaml]')
  const config = containerConfig(runtime, path)
  const containerId = await createIn(
    runtime,
    await runSandbox(runtime, podPath, line),
    config,
    !line.flags.bool('no-pull'),
  )
  await ask(runtime, { type: 'StartContainer', containerId })
  return print(runtime, containerId)
}

export function startContainers(runtime: Runtime, line: ParsedLine): Promise<number> {
  return forEachTarget(runtime, line, async (id) => {
    await ask(runtime, { type: 'StartContainer', containerId: (await findContainer(runtime, id)).id })
    return id
  })
}
