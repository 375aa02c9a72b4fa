// Streams to and from a container: what exec, attach, cp, run and debug have in common.
import type { Pod } from '#workers/apis/core/types.ts'
import { pods } from '#workers/apis/resources.ts'
import { pathOf } from '#workers/client-go/rest-client.ts'
import type { Context } from '../command.ts'
import { CommandError } from '../errors.ts'

export type StreamRequest = {
  readonly action: 'exec' | 'attach'
  readonly container: string
  readonly command?: readonly string[]
  readonly stdin?: boolean
  readonly tty?: boolean
  /** What goes in when it is not the terminal's input; undefined at its end. */
  readonly input?: readonly (string | undefined)[]
  /** What ends the session when it is typed, and leaves the process alone. */
  readonly detachKeys?: string
  out?(text: string): void
  err?(text: string): void
}

/** Whether a terminal can be had for a session that wants one. Like StreamOptions.SetupTTY in kubectl/pkg/cmd/exec. */
export function hasTerminal(
  { host, err }: Context,
  { stdin, tty, quiet }: { readonly stdin: boolean; readonly tty: boolean; readonly quiet: boolean },
): boolean {
  if (!stdin || !tty || host.stdio.isTerminal) return stdin && tty
  if (!quiet) err('Unable to use a TTY - input is not a terminal or the right kind of file\n')
  return false
}

/** Resolves when the stream has ended well; rejects with a refusal, or with how the command ended. */
export async function streamContainer(context: Context, pod: Pod, request: StreamRequest): Promise<void> {
  const { host } = context
  const { action, container, command = [], stdin = false, tty = false, input } = request
  const over = host.signal()
  let problem: unknown
  let status = ''
  let isInterruptUnanswered = false
  const query: (readonly [string, string])[] = [
    ...command.map((word) => ['command', word] as const),
    ['container', container],
    ...(stdin || input ? [['stdin', 'true'] as const] : []),
    ['stdout', 'true'],
    ...(tty ? [['tty', 'true'] as const] : [['stderr', 'true'] as const]),
  ]
  const path = pathOf(pods, pod.metadata.namespace ?? '', pod.metadata.name, action)
  const stream = context.client().streamText('POST', path, query, {
    onChunk({ channel, text, isUnsupported }) {
      isInterruptUnanswered = false
      if (channel === 'stdout') (request.out ?? context.out)(text)
      else if (channel === 'stderr') (request.err ?? host.stdio[isUnsupported ? 'error' : 'stderr'])(text)
      else status += text
    },
    onEnd(error) {
      problem = error
      over.notify()
    },
  })
  // The end of input is told by nothing, or with a terminal by the character that one sends for Ctrl-D.
  const ending = tty ? '\x04' : ''
  const { detachKeys = '' } = request
  const send = (text: string | undefined): void => {
    // Unlike kubectl: the page cannot type the detach keys, so a second Ctrl-C leaves a container that ignores the first.
    if (tty && text === '\x03' && isInterruptUnanswered) host.exit(130)
    isInterruptUnanswered = text === '\x03'
    if (detachKeys === '' || !text?.includes(detachKeys))
      return stream.upload({ channel: 'stdin', text: text ?? ending })
    stream.close()
    over.notify()
  }
  if (input) for (const text of input) send(text)
  else if (stdin) host.stdio.onStdin(send, tty)
  await over.wait()
  if (problem) throw problem
  reportStatus(status)
}

/** The last thing a stream tells is a Status: success, or how the command ended. */
function reportStatus(text: string): void {
  if (text === '') return
  let status: { status?: string; message?: string; details?: { causes?: { reason?: string; message?: string }[] } }
  try {
    status = JSON.parse(text)
  } catch {
    throw new CommandError(`error: ${text.trimEnd()}`)
  }
  if (status.status === 'Success') return
  const code = status.details?.causes?.find(({ reason }) => reason === 'ExitCode')?.message
  if (code === undefined) throw new CommandError(`error: ${status.message ?? 'unknown error'}`)
  throw new CommandError(`command terminated with exit code ${code}`, Number(code) || 1)
}
