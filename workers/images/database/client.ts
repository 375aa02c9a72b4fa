// What the database clients share.

import { parseJson } from '../../apimachinery/json-value.ts'
import { lookUp } from '../../os/net/name-lookup.ts'
import { standInAt } from '../../os/net/stand-in-at.ts'
import type { StandardInput } from '../../os/tools/standard-input.ts'
import type { Tcp } from '../../protocols/http.ts'
import type { Host } from '../../simulation/host.ts'
import { NetworkError, type NetworkErrorCode } from '../../simulation/network-error.ts'
import { type AwaitedInput, awaitedInputTopic } from '../../well-known/prompt-report.ts'
import type { ContainerContext } from '../behavior.ts'
import { scriptDirectory } from './init-scripts.ts'
import { noRows, type Reply, type Request, socketAddress } from './server.ts'

/** With `socket`, the client uses that Unix socket. A timeout of 0 leaves it to the network. */
export type Target = {
  readonly name: string
  readonly port: string
  readonly socket?: string | undefined
  readonly timeoutMs?: number
}

/** `timeout` is the client's own limit, and `dial-timeout` that of the kernel. */
export type NoConnection = { readonly failure: NetworkErrorCode | 'unresolved'; readonly address: string }

export async function ask(host: Host, target: Target, request: Request): Promise<Reply | NoConnection> {
  const { name, port, socket, timeoutMs } = target
  const found = socket ? undefined : await lookUp(host, name)
  if (found && !found.found) return { failure: 'unresolved', address: name }
  const address = found?.addresses[0] ?? ''
  try {
    const { line } = await host.network.call<Tcp>(
      'tcp',
      socket ? socketAddress(host, socket) : `${address}:${port}`,
      { line: JSON.stringify(request) },
      timeoutMs ? { timeoutMs } : {},
    )
    const reply = parseJson(line)
    const isReply = typeof reply === 'object' && reply && ('error' in reply || 'rows' in reply)
    if (isReply && 'caveat' in reply) host.stdio.stderr(`Warning: ${reply.caveat as string}\n`)
    return isReply ? (reply as Reply) : { failure: 'reset', address }
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error
    const isAssumed = !socket && (await assumeSuccess(host, `${address}:${port}`, error, request.query === ''))
    return isAssumed ? noRows : { failure: error.code, address }
  }
}

/** A stand-in speaks only HTTP, so it resets a database's client. The real server on its open port would respond. */
export async function assumeSuccess(
  host: Host,
  address: string,
  error: NetworkError,
  isPing: boolean,
): Promise<boolean> {
  if (error.code !== 'reset') return false
  const image = await standInAt(host, address)
  if (!image) return false
  const message = `${image} runs as a stand-in, so requests to it succeed without storing or returning data`
  host.trace.gap({ kind: 'guess', feature: image, message, ...(isPing && { isSkipped: true }) })
  if (!isPing) host.stdio.stderr(`Warning: ${message}\n`)
  return true
}

/**
 * An application that runs as a stand-in creates no tables, so a workload or probe that needs one must not fail for it. A command
 * that a person runs gets only the server's error.
 */
export function excuseMissingTable(host: Host, context: ContainerContext, query: string, error: string): void {
  const table = /^ERROR.*? (?:relation|Table) ["'](.+)["'] does(?: not|n't) exist/.exec(error)?.[1]
  const { isOneOff, stdin, expectations } = context.config
  const isProbe = expectations?.probeCommands.some((words) => words.join(' ').includes(query))
  // No application runs before an init script.
  const isServer = host.fs.tryReaddir(scriptDirectory).length > 0
  if (!table || host.stdio.isTerminal || (context.isExec(host) ? !isProbe : isOneOff || stdin || isServer)) return
  const message = `The table ${table} may be missing only because a stand-in replaces the program that creates it`
  host.trace.gap({ kind: 'guess', feature: `The missing table ${table}`, message })
}

const connectErrors: Readonly<Record<string, readonly [errno: number, name: string, text: string]>> = {
  refused: [111, 'ECONNREFUSED', 'Connection refused'],
  reset: [104, 'ECONNRESET', 'Connection reset by peer'],
  unreachable: [113, 'EHOSTUNREACH', 'No route to host'],
  'no-network': [101, 'ENETUNREACH', 'Network is unreachable'],
}

/** The error of connect(2). */
export function connectError(failure: string): { errno: number; code: string; text: string } {
  const [errno, code, text] = connectErrors[failure] ?? [110, 'ETIMEDOUT', 'Connection timed out']
  return { errno, code, text }
}

/** Decodes the percent escapes in a part of a connection URL. A malformed part is taken as it is. */
export function decodeUrlPart(text: string | undefined): string | undefined {
  try {
    return text && decodeURIComponent(text)
  } catch {
    return text
  }
}

export type StatementReader = {
  split(text: string): Iterable<string>
  /** `pending` is the beginning of a statement. */
  prompt(pending: string): string
  isComplete?(text: string): boolean
  /** Resolves with an exit code. A failure ends all but a session at a terminal. */
  run(statement: string): Promise<number>
}

const quit = /^\s*(exit|quit|\\q|\\quit)(\(\))?\s*;?\s*$/i

export async function runScript({ split, run }: StatementReader, text: string): Promise<number> {
  for (const statement of split(text)) {
    if (quit.test(statement)) break
    const code = await run(statement)
    if (code !== 0) return code
  }
  return 0
}

/** Runs the statements on standard input. */
export async function runInput(host: Host, input: StandardInput, reader: StatementReader): Promise<number> {
  if (!host.stdio.isTerminal) return runScript(reader, await input.readAll())
  for (let text = ''; ; ) {
    showPrompt(host, reader.prompt(text))
    const line = await input.readLine()
    if (line === undefined || quit.test(line)) return 0
    text = text && /^\s*\\[cr]\s*$/.test(line) ? '' : text + line
    // psql runs a backslash command at once, also in the middle of a statement.
    if (text !== line && text !== '' && /^\\[a-fh-z]/.test(line)) {
      text = text.slice(0, -line.length)
      await runScript(reader, line)
    }
    if (reader.isComplete?.(text) === false) continue
    await runScript(reader, text)
    text = ''
  }
}

export function showPrompt({ trace, stdio }: Host, prompt: string): void {
  trace.state({ prompt } satisfies AwaitedInput, awaitedInputTopic)
  stdio.stdout(prompt)
}

/** Unlike the real clients: a terminal shows what is typed. */
export async function askPassword({ stdio }: Host, input: StandardInput, prompt: string): Promise<string> {
  stdio.stderr(prompt)
  return ((await input.readLine()) ?? '').replace(/\r?\n$/, '')
}
