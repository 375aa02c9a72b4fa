// containerd's command line and config.toml, in versions 1 to 3. Like cmd/containerd/server/config.

import { parse, stringify, TomlError } from 'smol-toml'
import { notSupported } from '../../apimachinery/not-supported.ts'
import { logLine } from '../../component-base/logrus.ts'
import { flagTable } from '../../lib/flags/flag-table.ts'
import { parseLine } from '../../lib/flags/pflag.ts'
import type { RegistryHost, RegistryOptions } from '../../protocols/containerd.ts'
import type { Host } from '../../simulation/host.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import { criAddress } from '../../well-known/cri-endpoint.ts'
import { type ContainerdConfig, configPath, defaultSettings, runcType } from './settings.ts'

type Table = Readonly<Record<string, unknown>>

const flagDefinitions = flagTable(`a|address c|config=${configPath} v|version:bool`)
const legacyPlugin = 'io.containerd.grpc.v1.cri'
const [imagesPlugin, runtimePlugin] = ['io.containerd.cri.v1.images', 'io.containerd.cri.v1.runtime']

const registryKey = /\.registry\.(config_path|mirrors\..*\.endpoint|configs\..*\.tls\.(insecure_skip_verify|ca_file))$/

/** The settings to run with, or the exit code of a command such as `containerd config default`. */
export function configure(host: Host, version: string): ContainerdConfig | number {
  const fail = (message: string): never => {
    host.stdio.error(`containerd: ${message}\n`)
    return host.exit(1)
  }
  const print = (text: string): number => {
    host.stdio.stdout(text)
    return 0
  }
  const { flags, args } = parseLine(host.args, flagDefinitions, fail, { singleDash: true })
  const isV1 = version.startsWith('1.')
  const command = args.join(' ')
  if (flags.bool('version'))
    return print(`containerd github.com/containerd/containerd${isV1 ? '' : '/v2'} v${version}\n`)
  if (command === 'config default') return print(formatConfig({ ...defaultSettings, version }))
  const path = flags.string('config')
  const text = host.fs.tryRead(path)
  if (text === undefined && flags.has('config')) fail(`open ${path}: no such file or directory`)
  const file = parseFile(text ?? '', (reason) => fail(`failed to load TOML: ${path}: ${reason}`))
  const config = { ...settingsOf(file, fail), version, registries: registriesOf(file, isV1) }
  if (flags.has('address')) config.socket = flags.string('address')
  if (command === 'config dump' || command === 'config migrate') return print(formatConfig(config))
  if (command !== '')
    fail(notSupported(`'${command}'`, 'Supported commands: config default, config dump, config migrate.'))
  const ignored = changedKeys(file, parse(formatConfig(config, Number(file['version'] ?? 1) < 3))).filter(
    (key) => !registryKey.test(key),
  )
  for (const key of ignored) reportNoEffect(host, `Setting ${key}`, (text) => logLine(host, 'warning', text))
  return { ...config, socket: criAddress(config.socket).slice('unix:'.length) }
}

function parseFile(text: string, fail: (reason: string) => never): Table {
  try {
    return parse(text)
  } catch (error) {
    if (!(error instanceof TomlError)) throw error
    return fail(
      `(${error.line}, ${error.column}): ${error.message.split('\n')[0]?.replace('Invalid TOML document: ', '')}`,
    )
  }
}

function at(table: unknown, ...keys: readonly string[]): unknown {
  return keys.reduce((value, key) => (isTable(value) && Object.hasOwn(value, key) ? value[key] : undefined), table)
}

function isTable(value: unknown): value is Table {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function settingsOf(file: Table, fail: (message: string) => never): ContainerdConfig {
  const { version = 1, disabled_plugins: disabled = [] } = file
  if (version !== 1 && version !== 2 && version !== 3)
    fail(`expected containerd config version equal to or less than \`3\`, got \`${version}\``)
  if (!Array.isArray(disabled)) fail('failed to unmarshal TOML: disabled_plugins must be an array of strings')
  const shortName = version > 1 && disabled.find((name) => !`${name}`.startsWith('io.containerd.'))
  if (shortName) fail(`invalid disabled plugin URI "${shortName}" expect io.containerd.x.vx`)
  // A file of version 3 is not migrated, so it has no use for the sections of version 2.
  const legacy = version < 3 ? (at(file, 'plugins', legacyPlugin) ?? at(file, 'plugins', 'cri')) : undefined
  const runtimes = at(file, 'plugins', runtimePlugin, 'containerd', 'runtimes') ?? at(legacy, 'containerd', 'runtimes')
  const usesSystemd = at(runtimes, 'runc', 'options', 'SystemdCgroup') ?? false
  if (typeof usesSystemd !== 'boolean') fail('failed to unmarshal TOML: SystemdCgroup must be true or false')
  const sandboxImage = at(file, 'plugins', imagesPlugin, 'pinned_images', 'sandbox') ?? at(legacy, 'sandbox_image')
  const types = Object.keys(isTable(runtimes) ? runtimes : {}).map((name) => [
    name,
    `${at(runtimes, name, 'runtime_type') ?? runcType}`,
  ])
  return {
    ...defaultSettings,
    socket: `${at(file, 'grpc', 'address') ?? defaultSettings.socket}`,
    isCriEnabled: !['cri', legacyPlugin, imagesPlugin, runtimePlugin].some((name) => disabled.includes(name)),
    cgroupDriver: usesSystemd ? 'systemd' : 'cgroupfs',
    sandboxImage: `${sandboxImage ?? defaultSettings.sandboxImage}`,
    runtimes: { ...defaultSettings.runtimes, ...Object.fromEntries(types) },
  }
}

/** containerd 1 reads hosts.toml files only if `config_path` is set. */
function registriesOf(file: Table, isV1: boolean): RegistryOptions {
  const plugins = at(file, 'version') === 3 ? [imagesPlugin] : [legacyPlugin, 'cri']
  const registry = plugins.map((name) => at(file, 'plugins', name, 'registry')).find(isTable)
  const path = at(registry, 'config_path')
  const hostOf = (url: string): RegistryHost => {
    const tls = at(registry, 'configs', url.replace(/^\w+:\/\/|\/.*/g, ''), 'tls')
    return {
      url,
      skipsVerify: at(tls, 'insecure_skip_verify') === true,
      caFiles: [at(tls, 'ca_file') ?? []].flat().map(String),
    }
  }
  const domains = ['mirrors', 'configs'].flatMap((key) => Object.keys(Object(at(registry, key))))
  const endpoints = (domain: string) =>
    [at(registry, 'mirrors', domain, 'endpoint') ?? `https://${domain}`].flat().map(String)
  return {
    directories: path ? `${path}`.split(':') : isV1 ? [] : (defaultSettings.registries.directories ?? []),
    readsHostsFile: true,
    mirrors: Object.fromEntries(domains.map((domain) => [domain, endpoints(domain).map(hostOf)])),
  }
}

/** The keys of `file` whose values differ from those in effect. */
function changedKeys(file: Table, effective: unknown, prefix = ''): string[] {
  return Object.entries(file).flatMap(([key, value]) => {
    if (prefix === '' && (key === 'version' || key === 'disabled_plugins')) return []
    if (isTable(value)) return changedKeys(value, at(effective, key), `${prefix}${key}.`)
    return stringify({ value }) === stringify({ value: at(effective, key) }) ? [] : [prefix + key]
  })
}

/** The parts of the real output that guides edit, and the settings around them. */
function formatConfig(config: ContainerdConfig, isVersion2 = config.version.startsWith('1.')): string {
  const runtime = `plugins.'${isVersion2 ? legacyPlugin : runtimePlugin}'`
  const images = `plugins.'${isVersion2 ? legacyPlugin : imagesPlugin}'`
  const runtimes = Object.entries(config.runtimes).map(([handler, type]) => {
    const table = `${runtime}.containerd.runtimes.${/^[\w-]+$/.test(handler) ? handler : JSON.stringify(handler)}`
    return `        [${table}]
          runtime_type = '${type}'

          [${table}.options]
            BinaryName = ''
            SystemdCgroup = ${config.cgroupDriver === 'systemd'}
`
  })
  const registry = `    [${images}.registry]\n      config_path = ''\n`
  const start = isVersion2
    ? `  [${runtime}]\n    sandbox_image = '${config.sandboxImage}'\n\n${registry}`
    : `  [${images}]
    snapshotter = 'overlayfs'
    max_concurrent_downloads = 3

    [${images}.pinned_images]
      sandbox = '${config.sandboxImage}'

${registry}
  [${runtime}]
    enable_selinux = false
    enable_unprivileged_ports = true
`
  const text = `version = ${isVersion2 ? 2 : 3}
root = '/var/lib/containerd'
state = '/run/containerd'
disabled_plugins = [${config.isCriEnabled ? '' : `'${legacyPlugin}'`}]
required_plugins = []
oom_score = 0

[grpc]
  address = '${config.socket}'

[plugins]
${start}
    [${runtime}.containerd]
      default_runtime_name = 'runc'

      [${runtime}.containerd.runtimes]
${runtimes.join('\n')}
    [${runtime}.cni]
      ${isVersion2 ? "bin_dir = '/opt/cni/bin'" : "bin_dirs = ['/opt/cni/bin']"}
      conf_dir = '/etc/cni/net.d'
`
  return isVersion2 ? text.replaceAll("'", '"') : text
}
