// Saves a running script for a checkpoint, and prepares a new shell to continue it. Commands that have ended do not run
// again. The command in progress starts again, and its output files are opened without truncation.
import type { RunningProgram } from '#workers/simulation/host.ts'
import { attempt } from '../../fs/errno.ts'
import type { Progress, SavedJob, SavedShell, SavedStep, SavedVariable, Subshell } from '../state/progress.ts'
import type { Job, Shell } from '../state/shell.ts'
import { type Scope, ShellArray, type Variable, Variables } from '../state/variables.ts'
import { startJob } from './jobs.ts'
import { Redirections } from './redirections.ts'
import { updateSignalHandlers } from './signals.ts'

export function saveShell(shell: Shell): SavedShell {
  const { family, process, directory, name, file, status, startedAtMs, lastJobPid, inheritedScopes } = shell
  const isRoot = family.root === shell
  const { steps } = scriptProgress(shell.progress)
  const isExiting = steps === shell.progress.steps && shell.progress.outer !== undefined
  const finished = shell.jobs.flatMap((job) => (job.exit ? [[job.process.namespacePid, job.exit.code] as const] : []))
  return {
    steps: steps.map(({ input, children, resumed: _resumed, ...position }, index): SavedStep => {
      const isNewInput = input && !input.isTerminal && input !== steps[index - 1]?.input
      return {
        ...position,
        ...(isNewInput && { input: { text: input.text, isEnded: input.isEnded } }),
        ...(children && { children: children.map(saveSubshell) }),
      }
    }),
    scopes: shell.variables.scopes.map(({ kind, entries }) => ({ kind, variables: [...entries].map(saveVariable) })),
    inheritedScopes,
    functions: [...shell.functions],
    aliases: [...shell.aliases],
    traps: [...shell.traps].filter(([signal]) => !isExiting || signal !== 'EXIT'),
    options: [...shell.options],
    ...{ directory, umask: shell.fs.umask, name, file, status, startedAtMs, lastJobPid },
    redirects: shell.execRedirects,
    jobs: [...family.jobs]
      .filter(([job, parent]) => parent === shell || (isRoot && !job.owner.alive))
      .flatMap(([job]) => saveJob(shell, job)),
    finishedJobs: [...shell.finishedJobs, ...finished],
    daemons: isRoot ? daemonsOf(shell, process.pid) : [],
  }
}

/** A trap is not continued, unless the script has ended and only its EXIT trap is left. */
function scriptProgress(progress: Progress): Progress {
  const outer = progress.outer && scriptProgress(progress.outer)
  return outer?.steps.length ? outer : progress
}

function saveSubshell({ exit, save }: Subshell): SavedShell | number {
  return exit?.code ?? save?.() ?? 0
}

function saveJob(shell: Shell, job: Job): SavedJob[] {
  const { statement, process, id, save } = job
  return save ? [{ statement, shell: save(), pid: process.namespacePid, ...(shell.jobs.includes(job) && { id }) }] : []
}

function saveVariable([name, { value, flags }]: readonly [string, Variable]): SavedVariable {
  if (typeof value !== 'object') return value === undefined ? [name, flags] : [name, flags, value]
  const elements = value.keys().map((key) => [key, value.get(key) ?? ''] as const)
  return [name, flags, { isAssociative: value.isAssociative, elements }]
}

/** The commands that have ended but left a process behind, as `httpd` does. */
function daemonsOf({ host, family }: Shell, rootPid: number): SavedShell['daemons'] {
  const jobs = new Set([...family.jobs.keys()].map(({ process }) => process.pid))
  const descends = (one: RunningProgram | undefined): boolean => !!one && (one.pid === rootPid || descends(one.parent))
  const starters = host.processes
    .list()
    .flatMap(({ process }) => (process?.parent?.alive === false && !jobs.has(process.pid) ? [process.parent] : []))
  return [...new Set(starters)].filter(descends).map(({ options, name, fs }) => ({
    argv: [options.calledAs ?? name, ...(options.args ?? [])],
    directory: fs.cwd,
  }))
}

/** Restores the state and the background jobs. The caller then runs the script, which skips to the saved position. */
export async function resumeShell(shell: Shell, saved: SavedShell): Promise<void> {
  const { directory, umask, name, file, status, startedAtMs, lastJobPid, inheritedScopes } = saved
  const scopes = saved.scopes.map(
    ({ kind, variables }): Scope => ({ kind, entries: new Map(variables.map(restoreVariable)) }),
  )
  shell.variables = Variables.restored(scopes.slice(0, inheritedScopes))
  shell.functions = new Map(saved.functions)
  shell.aliases = new Map(saved.aliases)
  shell.traps = new Map(saved.traps)
  shell.options = new Set(saved.options)
  shell.fs = inDirectory(shell, directory).with({ umask })
  Object.assign(shell, { directory, name, file, startedAtMs, inheritedScopes, execRedirects: saved.redirects })
  updateSignalHandlers(shell, ['INT', ...shell.traps.keys()])
  for (const redirect of saved.redirects) {
    const redirections = new Redirections(shell)
    // A file that can no longer be opened leaves its descriptor as it is.
    await redirections.apply([redirect], true).catch(() => undefined)
    redirections.keep()
  }
  for (const job of saved.jobs) startJob(shell, job.statement, job)
  for (const [pid, code] of saved.finishedJobs) shell.finishedJobs.set(pid, code)
  for (const daemon of saved.daemons) {
    const options = { fs: inDirectory(shell, daemon.directory), env: shell.variables.environment(), quiet: true }
    attempt(() => shell.host.processes.exec(daemon.argv, options))
  }
  Object.assign(shell, { status, lastJobPid })
  shell.variables.upcoming = scopes.slice(inheritedScopes)
  shell.progress.pending = [...saved.steps]
}

function inDirectory({ fs }: Shell, directory: string): Shell['fs'] {
  const moved = attempt(() => fs.chdir(directory))
  return moved instanceof Error ? fs : moved
}

function restoreVariable([name, flags, value]: SavedVariable): [string, Variable] {
  return [
    name,
    { flags, value: typeof value === 'object' ? new ShellArray(value.isAssociative, value.elements) : value },
  ]
}
