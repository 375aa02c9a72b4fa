// redis: keys and values over lines on port 6379, alone or following a leader; and memcached beside it.

import { lookUp } from '../../os/net/name-lookup.ts'
import { StandardInput } from '../../os/tools/standard-input.ts'
import type { Tcp } from '../../protocols/http.ts'
import type { Host } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import type { Behaviour, ContainerContext, ImageBehaviour } from '../behaviour.ts'
import { serverAccount, serverEntrypoint } from '../entrypoint.ts'
import { listenTcp, stopOnTerminate } from '../serve.ts'
import { imageVersion } from '../version.ts'
import {
  commandWords,
  decodeReply,
  encodeReply,
  execute,
  executeWords,
  type Reply,
  showReply,
  type Values,
  valuesIn,
  writes,
} from './commands.ts'
import { Persistence } from './persistence.ts'

const syncMs = 5_000
const defaultVersion = '8.4.0'

type Leader = { readonly name: string; readonly port: number }

type SavedServer = Pick<Persistence, 'changes' | 'lastSaveMs'> & {
  readonly values: readonly (readonly [string, string | readonly string[]])[]
  readonly settings: readonly (readonly [string, string])[]
}

const redisServer: Behaviour = (argv, context) => async (host) => {
  if (argv[1] === '--version' || argv[1] === '-v')
    return host.stdio.stdout(
      `Redis server v=${imageVersion(context, defaultVersion)} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64\n`,
    )
  const file = argv[1]?.startsWith('-') ? undefined : argv[1]
  const text = file === undefined ? '' : host.fs.tryRead(file)
  if (text === undefined) {
    host.stdio.stderr(`*** FATAL CONFIG FILE ERROR ***\nCan't open config file '${file}': No such file or directory\n`)
    return 1
  }
  const options = argv.join('\0').split('\0--').slice(1)
  const settings = settingsIn([text, ...options.map((option) => option.replaceAll('\0', ' '))].join('\n'), host)
  return runRedis(host, context, leaderFrom(argv), settings)
}

/** Lines such as `maxmemory 2mb`, over the defaults. */
function settingsIn(text: string, { fs }: Host): Map<string, string> {
  const settings = new Map([
    ['maxmemory', '0'],
    ['maxmemory-policy', 'noeviction'],
    ['save', '3600 1 300 100 60 10000'],
    ['appendonly', 'no'],
    ['appenddirname', 'appendonlydir'],
    ['appendfilename', 'appendonly.aof'],
    ['dbfilename', 'dump.rdb'],
    // Images pulled by release 0.2.0 name no working directory.
    ['dir', fs.cwd === '/' && fs.access('/data') ? '/data' : fs.cwd],
  ])
  let savePoints = ''
  for (const [, name = '', given = ''] of text.matchAll(/^[ \t]*([\w-]+)[ \t]+(.*?)\s*$/gm)) {
    const [key, value] = [name.toLowerCase(), unquote(given)]
    // Each `save` adds a save point, and an empty one removes all.
    if (key === 'save') savePoints = value && `${savePoints} ${value}`.trim()
    settings.set(key, key === 'save' ? savePoints : inBytes(value))
  }
  return settings
}

function unquote(value: string): string {
  return value.replace(/^(["'])(.*)\1$/, '$2')
}

/** `2mb`, `1gb`: powers of 1024. */
function inBytes(value: string): string {
  const [, amount, unit = ''] = /^(\d+)(kb|mb|gb)$/i.exec(value) ?? []
  return amount === undefined
    ? value
    : `${Number(amount) * 1024 ** (['kb', 'mb', 'gb'].indexOf(unit.toLowerCase()) + 1)}`
}

/** `CONFIG GET NAME` and `CONFIG SET NAME VALUE`; undefined for other commands. */
function configure(settings: Map<string, string>, line: string): Reply | undefined {
  const [, act = '', name = '', value = ''] = /^\s*config\s+(get|set)\s+(\S+)\s*(.*)$/i.exec(line) ?? []
  const key = name.toLowerCase()
  if (act.toLowerCase() === 'get') return settings.has(key) ? [key, settings.get(key) ?? ''] : []
  if (act === '') return undefined
  if (!settings.has(key)) return { error: `ERR Unknown option or number of arguments for CONFIG SET - '${name}'` }
  settings.set(key, inBytes(unquote(value)))
  return { status: 'OK' }
}

/** `--replicaof HOST PORT`, or the older `--slaveof`. */
function leaderFrom(argv: readonly string[]): Leader | undefined {
  const at = argv.findIndex((arg) => arg === '--replicaof' || arg === '--slaveof')
  return at < 0 ? undefined : { name: argv[at + 1] ?? '', port: Number(argv[at + 2] ?? 6379) }
}

/** A redis server; with a leader, one that copies it and refuses to be written to. */
export async function runRedis(
  host: Host,
  context: ContainerContext,
  leader: Leader | undefined,
  initialSettings = settingsIn('', host),
): Promise<number> {
  const saved = host.resume('redis', (): SavedServer => {
    const { changes, lastSaveMs } = disk
    return { values: [...values], settings: [...settings], changes, lastSaveMs }
  })
  const values: Values = new Map(saved?.values)
  const settings = new Map(saved?.settings ?? initialSettings)
  const log = (text: string) => host.stdio.stdout(`1:M ${logDate(host)} ${text}\n`)
  const disk = new Persistence(host, values, settings, log)
  const answer = (line: string): string => {
    const words = commandWords(line)
    const name = words[0]?.toUpperCase() ?? ''
    const wasAppending = disk.isAppending
    const reply = configure(settings, line) ?? disk.execute(name) ?? executeWords(values, words, leader !== undefined)
    const hasChanged = writes.has(name) && !(typeof reply === 'object' && reply && 'error' in reply)
    if (name === 'CONFIG') disk.scheduleSnapshot()
    const error = hasChanged ? disk.record(words) : disk.isAppending && !wasAppending && disk.rewriteLog()
    return encodeReply(error ? { error } : reply)
  }
  host.onTerminate(() => {
    log('# User requested shutdown...')
    if (settings.get('save') !== '') {
      log('* Saving the final RDB snapshot before exiting.')
      disk.save()
    }
    log('# Redis is now ready to exit, bye bye...')
    host.exit(0)
  })
  if (!listenTcp(host, 6379, answer)) {
    log('# Warning: Could not create server TCP listening socket *:6379: bind: Address already in use')
    log('# Failed listening on port 6379 (tcp), aborting.')
    return 1
  }
  log('* oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo')
  if (saved) Object.assign(disk, { changes: saved.changes, lastSaveMs: saved.lastSaveMs }).scheduleSnapshot()
  const problem = saved ? undefined : disk.load()
  if (problem) {
    log(`# ${problem}`)
    return 1
  }
  log('* Ready to accept connections tcp')
  context.chargeMemory(9 << 20)
  if (leader) await follow(host, leader, values, log)
  await host.signal().wait()
  return 0
}

/** Copies the leader's values, now and then. */
async function follow(host: Host, leader: Leader, values: Values, log: (text: string) => void): Promise<never> {
  let connected = false
  for (;;) {
    const copied = valuesIn((await askLeader(host, leader)) ?? '')
    if (copied) {
      if (!connected) log('* MASTER <-> REPLICA sync: Finished with success')
      values.clear()
      for (const [key, value] of copied) values.set(key, value)
    } else if (connected) log('* Connection with master lost.')
    connected = copied !== undefined
    await host.clock.sleep(syncMs)
  }
}

async function askLeader(host: Host, { name, port }: Leader): Promise<string | undefined> {
  const found = await lookUp(host, name)
  if (!found.found) return undefined
  try {
    return (
      await host.network.call<Tcp>('tcp', `${found.addresses[0]}:${port}`, { line: 'SYNC' }, { timeoutMs: 5_000 })
    ).line
  } catch (error) {
    if (error instanceof NetworkError) return undefined
    throw error
  }
}

/** `redis-cli -h HOST -p PORT COMMAND…`. */
const redisCli: Behaviour = (argv, context) => async (host) => {
  const { stdout } = host.stdio
  if (argv[1] === '--version' || argv[1] === '-v') return stdout(`redis-cli ${imageVersion(context, defaultVersion)}\n`)
  const option = (letter: string) => {
    const at = argv.indexOf(letter)
    return at < 0 ? undefined : argv[at + 1]
  }
  const name = option('-h') ?? '127.0.0.1'
  const words = argv.slice(1).filter((arg, i) => !['-h', '-p'].includes(arg) && !['-h', '-p'].includes(argv[i] ?? ''))
  if (words[0]?.startsWith('-')) {
    host.stdio.stderr(`redis-cli: ${words[0]} is not supported in this simulation. Supported options: -h, -p.\n`)
    return 1
  }
  const found = await lookUp(host, name)
  const address = found.found ? found.addresses[0] : undefined
  const port = Number(option('-p') ?? 6379)
  if (address === undefined) {
    stdout(`Could not connect to Redis at ${name}:${port}: Name does not resolve\n`)
    return 1
  }
  const target = `${address}:${port}`
  const ask = async (line: string): Promise<number> => {
    try {
      const answer = await host.network.call<Tcp>('tcp', target, { line })
      stdout(`${showReply(decodeReply(answer.line), host.stdio.isTerminal)}\n`)
      return 0
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error
      stdout(`Could not connect to Redis at ${name}:${port}: Connection refused\n`)
      return 1
    }
  }
  if (words.length > 0)
    return ask(words.map((word) => (/^[^\s"']+$/.test(word) ? word : JSON.stringify(word))).join(' '))
  const input = new StandardInput(host, () => {})
  for (;;) {
    if (host.stdio.isTerminal) stdout(`${name}:${port}> `)
    const line = await input.readLine()
    if (line === undefined || /^\s*(exit|quit)\s*$/i.test(line)) return 0
    if (line.trim() !== '') await ask(line.trim())
  }
}

const memcached: Behaviour = () => async (host) => {
  const values: Values = new Map(host.resume('memcached', (): SavedServer['values'] => [...values]))
  stopOnTerminate(host)
  if (!listenTcp(host, 11_211, (line) => showReply(execute(values, line, false), false))) {
    host.stdio.stderr('failed to listen on TCP port 11211: Address in use\n')
    return 71
  }
  await host.signal().wait()
  return 0
}

function logDate(host: Host): string {
  const [date = '', time = ''] = host.clock.microTimestamp().split('T')
  const [year, month, day] = date.split('-')
  const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']
  return `${day} ${months[Number(month) - 1]} ${year} ${time.slice(0, 12)}`
}

export const redisImage: ImageBehaviour = {
  repositories: ['docker.io/library/redis', 'registry.k8s.io/redis'],
  userland: 'debian',
  commands: {
    'redis-server': redisServer,
    'redis-cli': redisCli,
    'docker-entrypoint.sh': serverEntrypoint('redis-server', () => '/data'),
  },
  files: { ...serverAccount('redis', '/data'), '/data': { uid: 999, gid: 999 } },
  memoryBytes: 9 << 20,
}

export const memcachedImage: ImageBehaviour = {
  repositories: ['docker.io/library/memcached'],
  userland: 'debian',
  commands: { memcached, 'docker-entrypoint.sh': serverEntrypoint('memcached') },
  memoryBytes: 3 << 20,
}
