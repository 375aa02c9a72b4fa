// Commands that are run in a container that runs already.
import type { Cri, CriRequest } from '#workers/protocols/cri.ts'
import type { Host, ServerExchange } from '#workers/simulation/host.ts'
import { Random } from '#workers/simulation/random.ts'
import { reportNoEffect } from '#workers/simulation/unsupported.ts'
import type { RunningContainer } from './container.ts'

type ExecSyncRequest = Extract<CriRequest, { type: 'ExecSync' }>
type ExecRequest = Extract<CriRequest, { type: 'Exec' }>

const maxOutput = 65_536
/** A hook has no timeout. One that retries something unsupported for this long is in a loop that would never end. */
const maxRetryMs = 30_000

/** Runs an exec probe or a lifecycle hook. One that fails after it needed something that the simulation lacks counts as passed. */
export function execSync(
  host: Host,
  exchange: ServerExchange<Cri>,
  container: RunningContainer,
  { command, timeoutSeconds }: ExecSyncRequest,
): void {
  if (!container.alive) return reject(exchange, notRunning(container))
  const { standIn, config } = container.shim ?? {}
  // With described ports, a probe that calls one is run, so that a wrong port or path fails.
  const isTestable = standIn?.isReady && !standIn.listen && /(^|[\s/])(curl|wget|nc) /.test(command.join(' '))
  if (
    standIn &&
    !isTestable &&
    config?.expectations?.probeCommands.some((probe) => probe.join('\0') === command.join('\0'))
  )
    return exchange.respond({
      type: 'ExecSync',
      stdout: standIn.isReady ? '' : 'the stand-in is still starting',
      stderr: '',
      exitCode: standIn.isReady ? 0 : 1,
    })
  const output = { stdout: '', stderr: '' }
  let limit: { cancel(): void } | undefined
  let hasResponded = false
  let unsupported: string | undefined
  const firstSeenMs = new Map<string, number>()
  const finish = (response: Parameters<typeof exchange.respond>[0]): void => {
    if (hasResponded) return
    hasResponded = true
    limit?.cancel()
    const hasPassed = response.type === 'ExecSync' && response.exitCode === 0
    if (hasPassed || unsupported === undefined || !container.alive) return exchange.respond(response)
    reportPassed(host, container, command, unsupported)
    exchange.respond({ type: 'ExecSync', ...output, exitCode: 0 })
  }
  const expire = (): void => {
    const message = `failed to exec in container: timeout ${timeoutSeconds}s exceeded: context deadline exceeded`
    finish({ type: 'error', code: 'DeadlineExceeded', message })
    if (typeof child !== 'string') child.kill()
  }
  const onUnsupported = (message: string): void => {
    unsupported = message
    const sinceMs = firstSeenMs.get(message) ?? host.clock.nowMs()
    firstSeenMs.set(message, sinceMs)
    if (host.clock.nowMs() - sinceMs >= maxRetryMs) limit ??= host.clock.after(0, expire)
  }
  const child = container.exec(command, { isTerminal: false, onUnsupported }, (stream, text) => {
    if (output[stream].length < maxOutput) output[stream] += text
  })
  if (typeof child === 'string') return reject(exchange, criFailure(host.random.hex(64), child))
  child.stdin(undefined)
  if (timeoutSeconds > 0) limit = host.clock.after(timeoutSeconds * 1000, expire)
  child.onExit(({ code }) => finish({ type: 'ExecSync', ...output, exitCode: code }))
}

/** Once for each command, as long as the container's log has the line. */
function reportPassed(host: Host, container: RunningContainer, command: readonly string[], reason: string): void {
  const text = command
    .join(' ')
    .replace(/^\S*sh -\w*c /, '')
    .replace(/\s+/g, ' ')
    .trim()
  const feature = `The probe or hook "${text.length > 80 ? `${text.slice(0, 80)}…` : text}"`
  const { log, shim } = container
  if (log.lines().some((line) => line.text.includes(feature))) return
  const write = (message: string) => log.append('stderr', `${message}, and counts as passed: ${reason}\n`)
  reportNoEffect(host, feature, write, shim?.names)
}

/** Runs a command and streams what it writes; uploads are its standard input, an empty one ends it. */
export function execStream(
  exchange: ServerExchange<Cri>,
  container: RunningContainer,
  { command, tty, stdin, overrides }: ExecRequest,
): void {
  if (!container.alive) return reject(exchange, notRunning(container))
  let unsupported: string | undefined
  const onUnsupported = (message: string): void => {
    unsupported = message
  }
  const child = container.exec(
    command,
    { isTerminal: tty, showsNotices: tty, onUnsupported },
    (stream, text) => exchange.push(outputEvent(tty ? 'stdout' : stream, text, unsupported)),
    overrides,
  )
  if (typeof child === 'string') {
    const isCri = !('namespace' in exchange.request)
    return reject(exchange, isCri ? criFailure(new Random(0, container.value.id).hex(64), child) : ociFailure(child))
  }
  exchange.respond({ type: 'OK' })
  exchange.onUpload(({ text }) => typeInto((typed) => child.stdin(typed), text, tty))
  exchange.onClose(() => child.kill())
  if (!stdin) child.stdin(undefined)
  child.onExit(({ code }) => {
    exchange.push({ type: 'exit', code })
    exchange.end()
  })
}

/** Streams what the container's own process writes from now on; uploads are its standard input, an empty one ends it. */
export function attachStream(
  exchange: ServerExchange<Cri>,
  container: RunningContainer,
  stdin: boolean,
  reportsExitCode: boolean,
): void {
  if (!container.alive) return reject(exchange, notRunning(container))
  const { config } = container.value
  const takesInput = stdin && config.stdin
  exchange.respond({ type: 'OK' })
  const stopListening = container.listen((stream, text) =>
    exchange.push(outputEvent(config.tty ? 'stdout' : stream, text, container.shim?.unsupported?.message)),
  )
  const stopWaiting = container.onEnd(() => {
    exchange.push({ type: 'exit', code: reportsExitCode ? container.value.exitCode : 0 })
    exchange.end()
  })
  if (takesInput) exchange.onUpload(({ text }) => typeInto((typed) => container.stdin(typed), text, config.tty))
  exchange.onClose(() => {
    stopListening()
    stopWaiting()
    if (takesInput && config.stdinOnce) container.stdin(undefined)
  })
}

function outputEvent(stream: 'stdout' | 'stderr', text: string, unsupported: string | undefined): Cri['event'] {
  const isUnsupported = stream === 'stderr' && unsupported !== undefined && text.includes(unsupported)
  return { type: 'output', stream, text, ...(isUnsupported && { isUnsupported }) }
}

/** To a terminal Ctrl-D is the end of input. */
function typeInto(stdin: (text: string | undefined) => void, text: string, tty: boolean): void {
  if (text === '') return stdin(undefined)
  if (!tty || !text.includes('\x04')) return stdin(text)
  const before = text.slice(0, text.indexOf('\x04'))
  if (before !== '') stdin(before)
  stdin(undefined)
}

function criFailure(execId: string, problem: string): string {
  return `failed to exec in container: failed to start exec "${execId}": ${ociFailure(problem)}`
}

function ociFailure(problem: string): string {
  return `OCI runtime exec failed: exec failed: unable to start container process: ${problem}: unknown`
}

function notRunning(container: RunningContainer): string {
  return `container is in ${container.value.state} state`
}

function reject(exchange: ServerExchange<Cri>, message: string): void {
  exchange.respond({ type: 'error', code: 'Unknown', message })
}
