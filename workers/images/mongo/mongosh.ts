// The MongoDB shell, which the image and the laptop have.
import { command, Failure } from '../../os/admin/command.ts'
import { StandardInput } from '../../os/tools/standard-input.ts'
import type { Program } from '../../simulation/host.ts'
import {
  ask,
  connectError,
  decodeUrlPart,
  type NoConnection,
  runInput,
  runScript,
  type StatementReader,
} from '../database/client.ts'
import { Splitter } from '../database/statements.ts'

const databaseSwitch = /^(?:use\s+([\w-]+)|(?:use|db\s*=\s*db\.getSiblingDB)\(\s*['"]([\w-]+)['"]\s*\))$/

function describeFailure({ failure, address }: NoConnection, port: string, timeoutMs: number): string {
  if (failure === 'unresolved') return `MongoNetworkError: getaddrinfo ENOTFOUND ${address}`
  const { code } = connectError(failure)
  if (code === 'ETIMEDOUT') return `MongoServerSelectionError: Server selection timed out after ${timeoutMs} ms`
  return `MongoNetworkError: ${failure === 'reset' ? 'read ECONNRESET' : `connect ${code} ${address}:${port}`}`
}

export const mongosh: Program = command(
  {
    usage: '[ADDRESS] [FILE]...',
    flags: 'host= port= u|username= p|password= eval= f|file= authenticationDatabase=',
    // Its parser has no groups of short options, so a long one may have a single dash.
    rewrite: (args) =>
      args.map((arg) =>
        arg.replace(/^-(?=(username|password|host|port|eval|quiet|authenticationDatabase)(=|$))/, '--'),
      ),
    harmless: 'quiet norc',
    unsupported: 'tls ssl tlsCAFile= tlsCertificateKeyFile= authenticationMechanism= nodb shell json=? verbose',
  },
  async ({ host, name: program, options, operands, print }) => {
    const isFile = (word: string) => /\.(js|mongodb)$/.test(word)
    const address = operands.findLast((word) => !isFile(word)) ?? ''
    const url =
      /^mongodb:\/\/(?:([^:@]*):([^@]*)@)?([^:/?]+)(?::(\d+))?/.exec(address) ??
      /^()()([^:/]+)(?::(\d+)|\/)/.exec(address)
    const [givenName = '127.0.0.1', givenPort] = options.get('host')?.split(':') ?? []
    const [name, port] = [url?.[3] ?? givenName, url?.[4] ?? givenPort ?? options.get('port') ?? '27017']
    const timeoutMs = Number(/[?&]serverSelectionTimeoutMS=(\d+)/i.exec(address)?.[1] ?? 30_000)
    const named = (url ? /^[^/?]*\/([^?]*)/ : /^([\w-]+)$/).exec(address.replace('mongodb://', ''))?.[1]
    /** '' after a statement that may have changed it in a way that the simulation cannot follow. */
    let database = named || 'test'
    // The default of the legacy shell depends on its version and on the form of the address, so any database is accepted.
    const defaultSource = program === 'mongo' ? undefined : 'admin'
    const authSource =
      options.get('authenticationDatabase') || /[?&]authSource=([^&]+)/i.exec(address)?.[1] || named || defaultSource
    const login = {
      user: decodeUrlPart(url?.[1]) || (options.get('u') ?? ''),
      password: decodeUrlPart(url?.[2]) || (options.get('p') ?? ''),
      ...(authSource && { authSource }),
    }
    const run = async (query: string): Promise<number> => {
      const [, used, assigned] = databaseSwitch.exec(query) ?? []
      if (used ?? assigned) {
        database = used ?? assigned ?? ''
        if (used) print(`switched to db ${used}`)
        return 0
      }
      if (/\bdb\s*=(?!=)|\buse\b\s*[(\w]/.test(query)) database = ''
      const reply = await ask(host, { name, port, timeoutMs }, { ...login, database, query })
      if ('failure' in reply) throw new Failure(describeFailure(reply, port, timeoutMs))
      if ('error' in reply) host.stdio.error(`${reply.error}\n`)
      else print(...reply.rows.flat())
      return 'error' in reply ? 1 : 0
    }
    const reader: StatementReader = {
      split: (text) => new Splitter('mongo').split(text),
      prompt: () => `${database}> `,
      run,
    }
    const files = [...options.all('f'), ...operands.filter(isFile)]
    const scripts = [...options.all('eval'), ...files.map((path) => host.fs.readFile(path))]
    return (
      (await run('')) ||
      (scripts.length > 0
        ? runScript(reader, scripts.join('\n'))
        : runInput(host, new StandardInput(host, () => {}), reader))
    )
  },
)
