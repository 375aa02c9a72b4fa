// A shell that somebody types into who has come from another one: by ssh, or with `sudo -i`. It asks for each line, and Ctrl-C
// ends what runs in it and not the shell itself.

import { Leave, type ShellSession, type Streams } from './builtin.ts'
import { parseInput } from './grammar/parser.ts'
import type { Script } from './grammar/syntax.ts'
import { ExpansionProblem } from './grammar/word-expansion.ts'
import { Interrupted, Job } from './running.ts'

/** Resolves with the exit code once `exit` was typed, or Ctrl-D. */
export async function converse(shell: ShellSession & { job: Job }, streams: Streams): Promise<number> {
  const { input, out, err } = streams
  const { onInterrupt } = input
  let running: Job | undefined
  let isInterrupted = false
  input.onInterrupt = () => {
    isInterrupted = true
    out('^C\n')
    if (running) running.interrupt()
    else input.wake()
  }
  for (let unfinished = ''; ; ) {
    out(unfinished === '' ? promptOf(shell) : '> ')
    isInterrupted = false
    const line = await input.readLine()
    if (isInterrupted) {
      unfinished = ''
      continue
    }
    if (line === undefined) break
    const text = `${unfinished}${line}`
    const parsed = parseInput(text.replace(/\n$/, ''))
    unfinished = parsed.type === 'incomplete' ? text : ''
    if (parsed.type === 'error') err(`bash: ${parsed.message}\n`)
    if (parsed.type !== 'script') continue
    running = new Job(shell.host, shell.job.pid)
    shell.job = running
    const hasLeft = await run(shell, parsed.script, streams)
    running = undefined
    if (hasLeft) break
  }
  out('logout\n')
  input.onInterrupt = onInterrupt
  return shell.lastStatus
}

/** Whether the shell was left. */
async function run(shell: ShellSession, script: Script, streams: Streams): Promise<boolean> {
  try {
    await shell.run(script, streams)
  } catch (error) {
    if (error instanceof Leave) shell.lastStatus = error.status
    else if (error instanceof Interrupted) shell.lastStatus = 130
    else if (error instanceof ExpansionProblem) {
      streams.err(`bash: ${error.message}\n`)
      shell.lastStatus = 1
    } else throw error
    return error instanceof Leave
  }
  return false
}

/** `root@worker-1:~# `. */
function promptOf({ host, files, variables }: ShellSession): string {
  const folder = files.folder === files.home ? '~' : files.folder
  return `${variables.get('USER') ?? ''}@${host.machine.name}:${folder}${files.isRoot ? '#' : '$'} `
}
