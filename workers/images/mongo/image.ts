// MongoDB: it checks the root account and answers the commands that probes use.

import { command, Failure } from '../../os/admin/command.ts'
import { StandardInput } from '../../os/tools/standard-input.ts'
import type { Behaviour, ImageBehaviour } from '../behaviour.ts'
import { ask, runStatements } from '../database/client.ts'
import {
  type Catalog,
  dataDirectory,
  initialize,
  isPasswordRight,
  noRows,
  readCatalog,
  serve,
  setting,
} from '../database/server.ts'
import { serverAccount, serverEntrypoint } from '../entrypoint.ts'
import { imageVersion } from '../version.ts'

const directory = '/data/db'
const ping = /^db\.(admin|run)Command\(\s*(['"]ping['"]|\{\s*['"]?ping['"]?\s*:\s*1\s*\})\s*\)(\.ok)?$/

const mongod: Behaviour = (argv, context) => async (host) => {
  const version = imageVersion(context, '8.2.2')
  if (argv.includes('--version')) return host.stdio.stdout(`db version v${version}\n`)
  const [user, password] = [setting(host, 'MONGO_INITDB_ROOT_USERNAME'), setting(host, 'MONGO_INITDB_ROOT_PASSWORD')]
  if (!user !== !password) {
    host.stdio.stderr(
      "error: missing 'MONGO_INITDB_ROOT_USERNAME' or 'MONGO_INITDB_ROOT_PASSWORD'\n       both must be specified for a user to be created\n",
    )
    return 1
  }
  const stored = readCatalog(host, directory)
  const catalog: Catalog = stored ?? { passwords: user ? [[user, password]] : [], databases: [] }
  const error = !stored && initialize(host, directory, catalog, 'WiredTiger', 'WiredTiger\n')
  if (error) {
    host.stdio.stderr(`IllegalOperation: Attempted to create a lock file in ${directory}: ${error.message}\n`)
    return 100
  }
  context.chargeMemory(160 << 20)
  await host.clock.sleep(1_200)
  const ready = `{"t":{"$date":"${host.clock.timestamp()}"},"s":"I",  "c":"NETWORK",  "id":23016,   "ctx":"listener","msg":"Waiting for connections","attr":{"port":27017,"ssl":"off"}}\n`
  return serve(host, 27_017, ready, (request) => {
    const { query } = request
    if (request.user && !isPasswordRight(catalog, request)) return { error: 'MongoServerError: Authentication failed.' }
    if (query === '') return noRows
    const value = ping.test(query) ? (query.endsWith('.ok') ? '1' : '{ ok: 1 }') : query === 'db.version()' && version
    return value
      ? { columns: [], rows: [[value]] }
      : { error: "This command is not supported in this simulation. Supported: db.adminCommand('ping'), db.version()" }
  })
}

const mongosh: Behaviour = () =>
  command(
    {
      usage: '[ADDRESS]',
      flags: 'host= port= u|username= p|password= eval=',
      harmless: 'quiet authenticationDatabase= norc',
    },
    async ({ host, options, operands: [address = ''], print }) => {
      const url =
        /^mongodb:\/\/(?:([^:@]*):([^@]*)@)?([^:/]+)(?::(\d+))?/.exec(address) ??
        /^()()([^:/]+)(?::(\d+)|\/)/.exec(address)
      const [name, port] = [url?.[3] ?? options.get('host') ?? '127.0.0.1', url?.[4] ?? options.get('port') ?? '27017']
      const login = {
        user: url?.[1] || (options.get('u') ?? ''),
        password: url?.[2] || (options.get('p') ?? ''),
        database: '',
      }
      const run = async (query: string): Promise<number> => {
        const reply = await ask(host, name, port, { ...login, query })
        if (typeof reply === 'string')
          throw new Failure(
            `MongoNetworkError: ${reply === 'unresolved' ? `getaddrinfo ENOTFOUND ${name}` : `connect ECONNREFUSED ${name}:${port}`}`,
          )
        if ('error' in reply) host.stdio.stderr(`${reply.error}\n`)
        else print(...reply.rows.flat())
        return 'error' in reply ? 1 : 0
      }
      return (
        (await run('')) || runStatements(host, new StandardInput(host, () => {}), options.get('eval'), 'test> ', run)
      )
    },
  )

export const mongoImage: ImageBehaviour = {
  repositories: ['docker.io/library/mongo'],
  userland: 'debian',
  commands: { mongod, mongosh, mongo: mongosh, 'docker-entrypoint.sh': serverEntrypoint('mongod', () => directory) },
  files: { ...serverAccount('mongodb', directory), [directory]: dataDirectory },
  memoryBytes: 40 << 20,
}
