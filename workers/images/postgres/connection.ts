// Where a client connects and how it logs in. Like libpq's fe-connect.c.
import type { Options } from '../../lib/flags/getopt.ts'
import type { Host } from '../../simulation/host.ts'
import { decodeUrlPart, type Target } from '../database/client.ts'
import type { Request } from '../database/server.ts'
import { socketName } from './server.ts'

const socketDirectory = '/var/run/postgresql'

type Keywords = Readonly<Record<string, string | undefined>>

export type Connection = {
  readonly target: Target
  readonly login: Omit<Request, 'query'>
  /** The text of the password file. */
  readonly passwords: string
}

const withoutBackslashes = (text: string): string => text.replace(/\\(.)/g, '$1')

/** The keywords of a `postgresql://` URL or of `host=db user=app`. Any other text is the name of a database. */
export function parseConnectionString(text: string): Keywords {
  const url = /^postgres(?:ql)?:\/\/(?:([^:@]*)(?::([^@]*))?@)?([^:/?]*)(?::(\d+))?\/?([^?]*)\??(.*)/.exec(text)
  if (url) {
    const [, user, password, host, port, dbname] = url.map(decodeUrlPart)
    const pairs = [...(url[6] ?? '').matchAll(/(\w+)=([^&]*)/g)].map(([, key, value]) => [key, decodeUrlPart(value)])
    return { user, password, host, port, dbname, ...Object.fromEntries(pairs) }
  }
  if (!text.includes('=')) return { dbname: text }
  const pairs = [...text.matchAll(/(\w+)\s*=\s*(?:'((?:\\.|[^'\\])*)'|((?:\\.|[^\s\\])*))/g)]
  return Object.fromEntries(pairs.map(([, key, quoted, plain = '']) => [key, withoutBackslashes(quoted ?? plain)]))
}

/** From the connection string, the options, the service file and the PG variables, in that order. */
export function connectionOf(host: Host, options: Options, database = '', givenUser?: string): Connection {
  const { env, fs } = host
  const given = parseConnectionString(database)
  const service = readService(host, given['service'] ?? env['PGSERVICE'])
  const get = (keyword: string, variable: string, option?: string): string | undefined =>
    given[keyword] || option || service[keyword] || env[variable] || undefined
  const user = get('user', 'PGUSER', options.get('U') || givenUser) ?? (fs.credentials.uid === 0 ? 'root' : 'postgres')
  const name = get('host', 'PGHOST', options.get('h')) ?? get('hostaddr', 'PGHOSTADDR') ?? socketDirectory
  const port = get('port', 'PGPORT', options.get('p'))?.trim() ?? '5432'
  const timeoutMs = Math.max(0, Number(get('connect_timeout', 'PGCONNECT_TIMEOUT')) || 0) * 1000
  const password = get('password', 'PGPASSWORD') ?? ''
  return {
    target: { name, port, socket: name.startsWith('/') ? socketName(port) : undefined, timeoutMs },
    login: { user, password, database: get('dbname', 'PGDATABASE') ?? user },
    passwords: password ? '' : readPasswordFile(host, get('passfile', 'PGPASSFILE') ?? `${env['HOME']}/.pgpass`),
  }
}

/** The given password, or that of the first matching `host:port:database:user:password` line. */
export function passwordOf({ target, login, passwords }: Connection): string {
  const wanted = [target.socket ? 'localhost' : target.name, target.port, login.database, login.user]
  const entry = passwords
    .split(/\r?\n/)
    .map((line) => line.match(/(?:\\.|[^:\\])+/g)?.map(withoutBackslashes) ?? [])
    .find((fields) => wanted.every((value, at) => fields[at] === '*' || fields[at] === value))
  return login.password || (entry?.[4] ?? '')
}

function readPasswordFile({ fs, stdio }: Host, path: string): string {
  const text = fs.tryRead(path)
  if (text === undefined) return ''
  if ((fs.stat(path).mode & 0o077) === 0) return text
  stdio.stderr(
    `WARNING: password file "${path}" has group or world access; permissions should be u=rw (0600) or less\n`,
  )
  return ''
}

function readService({ env, fs }: Host, name: string | undefined): Keywords {
  if (!name) return {}
  const section = [
    env['PGSERVICEFILE'] ?? `${env['HOME']}/.pg_service.conf`,
    `${env['PGSYSCONFDIR'] ?? '/etc/postgresql-common'}/pg_service.conf`,
  ]
    .flatMap((path) => fs.tryRead(path)?.split(/^[ \t]*\[/m) ?? [])
    .find((text) => text.startsWith(`${name}]`))
  return Object.fromEntries(
    [...(section ?? '').matchAll(/^[ \t]*(\w+)=(.*)/gm)].map(([, key, value]) => [key, value?.trim()]),
  )
}
