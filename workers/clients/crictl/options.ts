// crictl's command line and its choice of endpoint.
import { readYamlDocuments } from '../../apimachinery/yaml-reader.ts'
import { flagTable } from '../../lib/flags/flag-table.ts'
import { type Flags, type ParsedLine, parseLine, unsupportedFlags } from '../../lib/flags/pflag.ts'
import type { Host } from '../../simulation/host.ts'
import { CrictlError, type Runtime } from './runtime.ts'

/** In the notation of `flagTable`. */
export type FlagLists = { readonly flags?: string; readonly unsupported?: string }

/** --timeout is harmless: a local socket connects or fails at once. */
export const globalFlags: FlagLists = {
  flags: 'c|config i|image-endpoint r|runtime-endpoint t|timeout v|version:bool',
  unsupported: 'D|debug:bool enable-tracing:bool profile-cpu profile-mem',
}

export function parseArguments(
  words: readonly string[],
  { flags = '', unsupported = '' }: FlagLists,
  interspersed: boolean,
): ParsedLine {
  const table = { ...flagTable(`h|help:bool ${flags}`), ...flagTable(unsupported, { unsupported: true }) }
  const toError = (message: string) =>
    new CrictlError(message.replace(/^unknown (flag: -|shorthand flag: '.' in )/, 'flag provided but not defined: '))
  const line = parseLine(words, table, toError, { interspersed, singleDash: true })
  const [rejected] = unsupportedFlags(table, line.flags)
  if (rejected) throw new CrictlError(`--${rejected} is not supported in this simulation`)
  return line
}

export function flagHelp({ flags = '' }: FlagLists): string {
  return Object.entries(flagTable(`${flags} h|help:bool`))
    .map(([name, { short, type }]) => `   --${name}${short ? `, -${short}` : ''}${type === 'bool' ? '' : ' value'}\n`)
    .join('')
}

/** A flag takes precedence over the environment, and the environment over the configuration file. */
export function runtimeOf(host: Host, flags: Flags, usesImageService: boolean): Runtime {
  const config = readConfig(host, flags.string('config') || host.env['CRI_CONFIG_FILE'])
  const setting = (name: string, variable: string) => flags.string(name) || host.env[variable] || config[name]
  const endpoint = String(
    (usesImageService && setting('image-endpoint', 'IMAGE_SERVICE_ENDPOINT')) ||
      setting('runtime-endpoint', 'CONTAINER_RUNTIME_ENDPOINT') ||
      'unix:///run/containerd/containerd.sock',
  )
  const path = endpoint.replace(/^unix:(\/\/)?/, '')
  if (path.includes('://')) throw new CrictlError('only support unix socket endpoint')
  return { host, endpoint, address: `unix:${path.replace(/^\/var\/run\//, '/run/')}` }
}

function readConfig({ fs }: Host, path: string | undefined): Readonly<Record<string, string | undefined>> {
  const text = fs.tryRead(path || '/etc/crictl.yaml')
  if (text === undefined && path) throw new CrictlError(`load config file: stat ${path}: no such file or directory`)
  const { documents, errors } = readYamlDocuments(text ?? '')
  if (errors[0]) throw new CrictlError(`load config file: ${errors[0].message}`)
  return (documents[0]?.value ?? {}) as Readonly<Record<string, string>>
}
