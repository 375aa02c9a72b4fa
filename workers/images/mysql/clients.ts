// mysql and mysqladmin.

import type { Options } from '../../lib/flags/getopt.ts'
import { command, Failure } from '../../os/admin/command.ts'
import { StandardInput } from '../../os/tools/standard-input.ts'
import type { Host } from '../../simulation/host.ts'
import type { Behaviour } from '../behaviour.ts'
import { ask, askPassword, runStatements } from '../database/client.ts'
import type { Reply, Table } from '../database/server.ts'
import { imageVersion } from '../version.ts'
import { defaultVersion } from './server.ts'

const connectionFlags = 'h|host= P|port= u|user= p|password=? s|silent V|version'
const harmless = 'protocol= connect-timeout='

/** Returns the function that sends a query. It throws a Failure if there is no connection. */
async function connect(
  host: Host,
  input: StandardInput,
  options: Options,
  database: string,
): Promise<(query: string) => Promise<Reply>> {
  const given = options.get('p')
  const password = given === '' ? await askPassword(host, input, 'Enter password: ') : given
  if (given) host.stdio.stderr('mysql: [Warning] Using a password on the command line interface can be insecure.\n')
  const [name, port] = [options.get('h') ?? 'localhost', options.get('P') ?? '3306']
  const login = { user: options.get('u') ?? 'root', password: password ?? host.env['MYSQL_PWD'] ?? '', database }
  return async (query) => {
    const reply = await ask(host, name === 'localhost' ? '127.0.0.1' : name, port, { ...login, query })
    if (reply === 'unresolved') throw new Failure(`ERROR 2005 (HY000): Unknown MySQL server host '${name}' (-2)`)
    if (reply !== 'unreachable') return reply
    throw new Failure(
      name === 'localhost'
        ? "ERROR 2002 (HY000): Can't connect to local MySQL server through socket '/var/run/mysqld/mysqld.sock' (2)"
        : `ERROR 2003 (HY000): Can't connect to MySQL server on '${name}:${port}' (111)`,
    )
  }
}

export const mysql: Behaviour = (_argv, context) =>
  command(
    {
      usage: '[DATABASE]',
      flags: `${connectionFlags} e|execute= D|database= N|skip-column-names B|batch t|table`,
      harmless,
    },
    async ({ host, options, operands, print }) => {
      if (options.has('V'))
        return print(
          `mysql  Ver ${imageVersion(context, defaultVersion)} for Linux on x86_64 (MySQL Community Server - GPL)`,
        )
      const input = new StandardInput(host, () => {})
      const send = await connect(host, input, options, options.get('D') ?? operands[0] ?? '')
      const login = await send('')
      if ('error' in login) throw new Failure(login.error)
      const isSession = host.stdio.isTerminal && !options.has('e')
      const isBoxed =
        options.has('t') || (host.stdio.isTerminal && host.stdio.isOutputTerminal && !options.has('B', 's'))
      if (isSession) print('Welcome to the MySQL monitor.  Commands end with ; or \\g.', '')
      const code = await runStatements(host, input, options.get('e'), 'mysql> ', async (query) => {
        const reply = await send(query)
        if ('error' in reply) host.stdio.stderr(`${reply.error}\n`)
        else print(...format(reply, isBoxed, !options.has('N')))
        return 'error' in reply ? 1 : 0
      })
      if (isSession) print('Bye')
      return code
    },
  )

function format({ columns, rows }: Table, isBoxed: boolean, hasHeader: boolean): string[] {
  if (!isBoxed) return (hasHeader ? [columns, ...rows] : rows).map((row) => row.join('\t'))
  const widths = columns.map((_, i) => Math.max(...[columns, ...rows].map((row) => row[i]?.length ?? 0)))
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`
  const line = (row: readonly string[]) => `| ${row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' | ')} |`
  return [rule, ...(hasHeader ? [line(columns), rule] : []), ...rows.map(line), rule]
}

/** As in MySQL, `ping` succeeds even if access is denied, because the server is running. */
export const mysqladmin: Behaviour = (_argv, context) =>
  command(
    { usage: 'ping', flags: connectionFlags, harmless },
    async ({ host, options, operands: [action = ''], print, warn }) => {
      if (options.has('V')) return print(`mysqladmin  Ver ${imageVersion(context, defaultVersion)} for Linux on x86_64`)
      if (action !== 'ping')
        throw new Failure(`mysqladmin ${action} is not supported in this simulation. Supported: ping.`)
      const send = await connect(host, new StandardInput(host, () => {}), options, '')
      const reply = await send('')
      if (!('error' in reply)) return print('mysqld is alive')
      const reason = reply.error.replace(/^.*?: /, '')
      return warn(`mysqladmin: connect to server at '${options.get('h') ?? 'localhost'}' failed\nerror: '${reason}'`, 0)
    },
  )
