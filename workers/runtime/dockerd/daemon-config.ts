// dockerd's settings, from its flags and /etc/docker/daemon.json. Like daemon/config in moby.
import { flagTable } from '../../lib/flags/flag-table.ts'
import { parseLine } from '../../lib/flags/pflag.ts'
import type { Host } from '../../simulation/host.ts'

export type DaemonConfig = {
  readonly showsVersion: boolean
  readonly containerdPath: string
  readonly cgroupDriver: 'systemd' | 'cgroupfs'
  readonly liveRestore: boolean
  readonly insecureRegistries: readonly string[]
  /** Valid settings that have no effect in the simulation. */
  readonly ignored: readonly string[]
}

const flagDefinitions = flagTable(
  'config-file=/etc/docker/daemon.json containerd exec-opt:array H|host:array insecure-registry:array live-restore:bool v|version:bool',
)
const flagOfKey: Readonly<Record<string, string>> = {
  'exec-opts': 'exec-opt',
  containerd: 'containerd',
  hosts: 'host',
  'insecure-registries': 'insecure-registry',
  'live-restore': 'live-restore',
}
const otherKeys = `bip bridge builder data-root debug default-address-pools default-runtime default-ulimits dns dns-opts
  dns-search experimental features fixed-cidr graph group icc ip-forward ip-masq ip6tables iptables ipv6 labels
  log-driver log-level log-opts max-concurrent-downloads max-concurrent-uploads metrics-addr mtu no-new-privileges proxies
  registry-mirrors runtimes selinux-enabled storage-driver storage-opts userland-proxy userns-remap`.split(/\s+/)

export function readDaemonConfig(host: Host, fail: (message: string) => never): DaemonConfig {
  const { flags, args } = parseLine(host.args, flagDefinitions, fail)
  if (args.length > 0) fail('"dockerd" accepts no argument(s).')
  const path = flags.string('config-file')
  const invalid = (reason: string) => fail(`unable to configure the Docker daemon with file ${path}: ${reason}`)
  const text = host.fs.tryRead(path)
  if (text === undefined && flags.has('config-file')) invalid(`open ${path}: no such file or directory`)
  const file = parseObject(text?.trim() || '{}') ?? invalid('invalid JSON: expected one object of settings')
  const keys = Object.keys(file)
  const unknown = keys.filter((key) => !Object.hasOwn(flagOfKey, key) && !otherKeys.includes(key))
  if (unknown.length > 0)
    invalid(`the following directives don't match any configuration option: ${unknown.join(', ')}`)
  const twice = keys.find((key) => flags.has(flagOfKey[key] ?? ''))
  if (twice)
    invalid(
      `the following directives are specified both as a flag and in the configuration file: ${twice}: (from flag: [${flags.all(flagOfKey[twice] ?? '').join(' ')}], from file: [${[file[twice]].flat().join(' ')}])`,
    )
  const list = (key: string): string[] => {
    const value = file[key] ?? flags.all(flagOfKey[key] ?? '')
    return Array.isArray(value)
      ? value.map(String)
      : invalid(`json: cannot unmarshal ${typeof value} into Go struct field Config.${key} of type []string`)
  }
  const otherHosts = list('hosts').filter((one) => !/^(fd:\/\/|unix:\/\/((\/var)?\/run\/docker\.sock)?)$/.test(one))
  const invalidHost = otherHosts.find((one) => !/^(tcp|unix|fd):\/\/|^[^/]*:\d+$/.test(one))
  if (invalidHost) fail(`invalid bind address (${invalidHost}): unsupported proto`)
  const driver = /^native\.cgroupdriver=(.*)/i.exec(list('exec-opts').at(-1) ?? '')?.[1] ?? 'cgroupfs'
  if (driver !== 'systemd' && driver !== 'cgroupfs')
    fail(`failed to start daemon: native.cgroupdriver option ${driver} not supported`)
  const isSet = list('exec-opts').length > 0
  // From 20.10 on, the default is systemd on cgroup v2. CentOS 7 has cgroup v1.
  const hasCgroupV2 = !host.fs.tryRead('/etc/os-release')?.includes('CentOS')
  return {
    showsVersion: flags.bool('version'),
    containerdPath: `${file['containerd'] ?? flags.string('containerd')}`,
    cgroupDriver: !isSet && hasCgroupV2 ? 'systemd' : driver,
    liveRestore: file['live-restore'] === true || flags.bool('live-restore'),
    insecureRegistries: list('insecure-registries').map((one) => one.replace(/^https?:\/\//, '')),
    ignored: [...keys.filter((key) => otherKeys.includes(key)), ...otherHosts.map((one) => `hosts=${one}`)],
  }
}

function parseObject(text: string): Record<string, unknown> | undefined {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : undefined
  } catch {
    return undefined
  }
}
