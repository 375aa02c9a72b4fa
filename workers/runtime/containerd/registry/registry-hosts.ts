// The addresses at which a private registry is tried, and whom each connection trusts. Like containerd's remotes/docker/config.
import { parse, TomlError } from 'smol-toml'
import { at, isObject, stringAt } from '#workers/apimachinery/json-value.ts'
import { ipv4Range } from '#workers/lib/ip.ts'
import type { FileSystem } from '#workers/os/fs/file-system.ts'
import { absolutePath } from '#workers/os/fs/path.ts'
import type { RegistryHost, RegistryOptions } from '#workers/protocols/containerd.ts'

/** In the order to try them. `address` is what the name resolves to, if anything. */
export function registryHosts(
  fs: FileSystem,
  domain: string,
  address: string | undefined,
  options: RegistryOptions,
): RegistryHost[] {
  const { insecure = [], directories = [], mirrors = {} } = options
  const directory = directories.map((one) => `${one}/${domain}`).find((one) => fs.access(one))
  const caFiles = directory
    ? fs.tryReaddir(directory).flatMap((name) => (name.endsWith('.crt') ? [`${directory}/${name}`] : []))
    : []
  const isInsecure = insecure.some((one) => one === domain || one === domain.split(':')[0] || isInRange(address, one))
  const own = isInsecure
    ? [{ url: `https://${domain}`, skipsVerify: true }, { url: `http://${domain}` }]
    : [{ url: `https://${domain}`, caFiles }]
  const file = directory && options.readsHostsFile ? parseHostsFile(fs.tryRead(`${directory}/hosts.toml`)) : undefined
  if (!file || !directory) return [...(Object.hasOwn(mirrors, domain) ? (mirrors[domain] ?? []) : []), ...own]
  const hostOf = (url: string, table: unknown): RegistryHost => ({
    url: url.includes('://') ? url : `https://${url}`,
    skipsVerify: at(table, 'skip_verify') === true,
    caFiles: [at(table, 'ca') ?? []].flat().map((path) => absolutePath(directory, `${path}`)),
  })
  const tables = at(file, 'host')
  return [
    ...Object.entries(isObject(tables) ? tables : {}).map(([url, table]) => hostOf(url, table)),
    hostOf(stringAt(file, 'server') || domain, file),
  ]
}

function isInRange(address: string | undefined, cidr: string): boolean {
  const [range, own] = [ipv4Range(cidr), ipv4Range(`${address}/32`)]
  return range !== undefined && own !== undefined && own.base >= range.base && own.base < range.base + range.size
}

/** Like containerd, it falls back to the defaults if the file is invalid. */
function parseHostsFile(text: string | undefined): object | undefined {
  try {
    return text === undefined ? undefined : parse(text)
  } catch (error) {
    if (error instanceof TomlError) return undefined
    throw error
  }
}
