// The directives of nginx.conf that the simulation reads: include, listen, root, pid and the temp paths.
import { attempt, ErrnoError } from '../os/fs/errno.ts'
import type { FileSystem } from '../os/fs/file-system.ts'
import { absolutePath, basename, dirname } from '../os/fs/path.ts'

export type NginxConfig = {
  readonly sites: ReadonlyMap<number, string>
  readonly pidFile: string
  readonly tempDirectories: readonly string[]
}

const maxIncludeDepth = 3
const tempKinds = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']

/** `open() "/run/nginx.pid" failed (13: Permission denied)`. */
export function failedCall(call: string, { path, errno, message }: ErrnoError): string {
  return `${call}() "${path}" failed (${errno}: ${message})`
}

function readWithIncludes(fs: FileSystem, path: string, depth: number): string {
  if (depth > maxIncludeDepth) throw new ErrnoError('ELOOP', path)
  const text = fs.readFile(path).replace(/(^|\s)#.*/g, '')
  return text.replace(/(?<=^|[\s;{}])include\s+["']?([^;\s"']+)["']?\s*;/g, (_, given: string) => {
    const pattern = absolutePath('/etc/nginx', given)
    const [start = '', end] = basename(pattern).split('*')
    const names =
      end === undefined
        ? [start]
        : fs
            .tryReaddir(dirname(pattern))
            .filter((name) => !name.startsWith('.') && name.startsWith(start) && name.endsWith(end))
    return names.map((name) => readWithIncludes(fs, `${dirname(pattern)}/${name}`, depth + 1)).join('\n')
  })
}

/** Replicas share one result. */
let last: { readonly text: string; readonly config: NginxConfig } | undefined

export function readConfig(fs: FileSystem, path: string): NginxConfig | ErrnoError {
  const text = attempt(() => readWithIncludes(fs, path, 0))
  if (text instanceof ErrnoError) return text
  if (last?.text !== text) last = { text, config: parse(text) }
  return last.config
}

function parse(text: string): NginxConfig {
  const directive = (name: string, within = text) =>
    new RegExp(`(?:^|[\\s;{}])${name}\\s+["']?([^;\\s"']+)`).exec(within)?.[1]
  const [outside = '', ...servers] = text.split(/\bserver\s*\{/)
  const sites = new Map<number, string>()
  for (const server of servers) {
    const ports = [...server.matchAll(/\blisten\s+(?:[^\s;]+:)?(\d+)/g)].map(([, port]) => Number(port))
    const root = directive('root', server) ?? directive('root', outside) ?? '/usr/share/nginx/html'
    for (const port of ports.length > 0 ? ports : [80]) if (!sites.has(port)) sites.set(port, root)
  }
  const tempDirectories = tempKinds.map(
    (kind) => directive(`${kind}_temp_path`) ?? `/var/cache/nginx/${kind.replace('_body', '')}_temp`,
  )
  return {
    sites,
    pidFile: directive('pid') ?? '/run/nginx.pid',
    tempDirectories: /\bhttp\s*\{/.test(text) ? tempDirectories : [],
  }
}

/** Creates what nginx writes at startup, and returns the first failure. */
export function createRuntimeFiles(
  fs: FileSystem,
  { tempDirectories, pidFile }: NginxConfig,
  pid: number,
): string | undefined {
  for (const path of tempDirectories) {
    const error = fs.access(path) || attempt(() => fs.mkdir(path, { mode: 0o700 }))
    if (error instanceof ErrnoError) return failedCall('mkdir', error)
    if (fs.credentials.uid === 0 && attempt(() => fs.chown(path, 101, undefined)) instanceof ErrnoError)
      return `chown("${path}", 101) failed (1: Operation not permitted)`
  }
  const error = attempt(() => fs.writeFile(pidFile, `${pid}\n`))
  return error instanceof ErrnoError ? failedCall('open', error) : undefined
}

export function mainConfig(isUnprivileged: boolean): string {
  const tempPaths = tempKinds.map((kind) => `    ${kind}_temp_path /tmp/${kind.replace('_body', '')}_temp;\n`)
  return `${isUnprivileged ? '' : 'user  nginx;\n'}worker_processes  1;
pid  /${isUnprivileged ? 'tmp' : 'run'}/nginx.pid;

events {
    worker_connections  1024;
}

http {
${isUnprivileged ? tempPaths.join('') : ''}    include /etc/nginx/mime.types;
    include /etc/nginx/conf.d/*.conf;
}
`
}
