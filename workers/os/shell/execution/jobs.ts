// The table of background jobs.
import type { RunningProgram } from '#workers/simulation/host.ts'
import { CommandError } from '../state/errors.ts'
import { InputBuffer } from '../state/input-buffer.ts'
import type { SavedJob } from '../state/progress.ts'
import type { Job, Shell } from '../state/shell.ts'
import type { Statement } from '../syntax/ast.ts'
import { printStatement } from '../syntax/printer.ts'
import { describeSignal, fork, withDescriptor } from './processes.ts'

const maxFinishedJobs = 1000

export function startJob(shell: Shell, { pipelines }: Statement, saved?: SavedJob): void {
  const statement = { pipelines, background: false }
  const stdin = shell.files.get(0)
  const files = withDescriptor(shell, 0, { input: InputBuffer.of('') })
  const command = pipelines[0]?.commands[0]
  // Only a pipe that was given to a compound command around it stays connected.
  if (stdin && !stdin.isTerminal && shell.subshellDepth > 0 && shell.isBash) files.set(0, stdin)
  const child = fork(shell, { files, command, isBackground: true, saved: saved?.shell }, (subshell) =>
    subshell.interpreter.runList(subshell, [statement], true),
  )
  if (shell.jobs.length > maxFinishedJobs) for (const job of shell.jobs) if (job.exit) forgetJob(shell, job)
  const job = Object.assign(child, {
    id: saved?.id ?? (shell.jobs.at(-1)?.id ?? 0) + 1,
    statement,
    text: printStatement(statement),
    owner: shell.process,
  })
  shell.family.jobs.set(job, shell)
  child.process.onExit(() => shell.family.jobs.delete(job))
  if (saved) keepPid(job, saved.pid)
  if (!saved || saved.id) shell.jobs.push(job)
  shell.lastJobPid = child.process.namespacePid
  if (announcesJobs(shell)) shell.printError(`[${job.id}] ${shell.lastJobPid}\n`)
}

/** A resumed script may hold the job's PID in a variable, for `wait` or `kill`. */
function keepPid({ process }: Job, pid: number): void {
  const pids = (process as Partial<RunningProgram>).container?.pids
  if (pids) pids.lastPid = Math.max(pids.lastPid, pid)
  Object.assign(process, { namespacePid: pid })
}

function announcesJobs(shell: Shell): boolean {
  return shell.isPrompting && shell.options.has('monitor') && shell.frames.length === 0
}

/** `wait PID` can still ask for its exit code. */
export function forgetJob(shell: Shell, job: Job): void {
  const { finishedJobs } = shell
  shell.jobs = shell.jobs.filter((other) => other !== job)
  if (job.exit) finishedJobs.set(job.process.namespacePid, job.exit.code)
  if (finishedJobs.size > maxFinishedJobs) finishedJobs.delete(finishedJobs.keys().next().value ?? 0)
}

export function isStopped(shell: Shell, { process }: Job): boolean {
  return shell.host.processes.list().some((one) => one.process?.pid === process.pid && one.process.isStopped)
}

export function describeJob(shell: Shell, job: Job, showsPid = false): string {
  const { exit, id, text, process } = job
  const mark = job === shell.jobs.at(-1) ? '+' : job === shell.jobs.at(-2) ? '-' : ' '
  const running = isStopped(shell, job) ? 'Stopped' : 'Running'
  const state = exit ? (describeSignal(exit) ?? (exit.code === 0 ? 'Done' : `Exit ${exit.code}`)) : running
  return `[${id}]${mark} ${showsPid ? process.namespacePid : ''} ${state.padEnd(24)}${text}${state === 'Running' ? ' &' : ''}\n`
}

/** Before a prompt. */
export function reportFinishedJobs(shell: Shell): void {
  const finished = shell.jobs.filter(({ exit }) => exit)
  if (announcesJobs(shell)) for (const job of finished) shell.printError(describeJob(shell, job))
  for (const job of finished) forgetJob(shell, job)
}

/** `%1`, `%%`, `%+`, `%-`, `%name` or `%?text`. Throws a CommandError. */
export function findJob({ jobs }: Shell, specification = '%+'): Job {
  const name = specification.replace(/^%/, '')
  const matches = ({ id, text }: Job) =>
    `${id}` === name || (name[0] === '?' ? text.includes(name.slice(1)) : text.startsWith(name))
  const job = /^[%+]?$/.test(name) ? jobs.at(-1) : name === '-' ? (jobs.at(-2) ?? jobs.at(-1)) : jobs.find(matches)
  if (!job) throw new CommandError(`${specification === '%+' ? 'current' : specification}: no such job`)
  return job
}
