// Turns an Exec line of a unit into a program. See systemd.exec(5).
import type { ExitStatus, Program } from '../../simulation/host.ts'
import { attempt, ErrnoError } from '../fs/errno.ts'
import { defaultPath } from '../fs/executable.ts'
import type { FileSystem } from '../fs/file-system.ts'
import { findGroup, findUser, loginAs } from '../users/accounts.ts'
import { listSetting, setting, splitWords, type UnitFile } from './unit-file.ts'

const exitNames: Readonly<Record<number, string>> = {
  0: 'SUCCESS',
  1: 'FAILURE',
  2: 'INVALIDARGUMENT',
  3: 'NOTIMPLEMENTED',
  200: 'CHDIR',
  203: 'EXEC',
  216: 'GROUP',
  217: 'USER',
}

/** `code=exited, status=1/FAILURE`. */
export function describeExit({ code, signal }: ExitStatus): string {
  if (signal) return `code=killed, status=${code - 128}/${signal.slice(3)}`
  return `code=exited, status=${code}/${exitNames[code] ?? 'n/a'}`
}

/** Environment files are read at every start. Undefined if a required one is missing. */
export function readEnvironment(fs: FileSystem, file: UnitFile): Record<string, string> | undefined {
  const assignments = listSetting(file, 'Service.Environment')
  for (const path of file.settings.get('Service.EnvironmentFile') ?? []) {
    const text = fs.tryRead(path.replace(/^-/, ''))
    if (text === undefined && !path.startsWith('-')) return undefined
    assignments.push(...(text ?? '').replaceAll('\\\n', '').split('\n'))
  }
  const env: Record<string, string> = { PATH: defaultPath }
  for (const line of assignments) {
    const [, name, value = ''] = /^(\w+)=(.*)$/.exec(line.trim()) ?? []
    if (name) env[name] = value.replace(/^(["'])(.*)\1$/, '$2')
  }
  return env
}

/** The program, the environment files, and the files in options such as `--config=FILE`. */
export function readStartUpFiles(
  fs: FileSystem,
  file: UnitFile,
  [program = '', ...args]: readonly string[],
): [string, string][] {
  const options = args.filter((word) => /^--\w*config=/.test(word))
  return [program, ...options, ...(file.settings.get('Service.EnvironmentFile') ?? [])].flatMap((word) => {
    const path = word.replace(/^[^/]*/, '')
    const text = fs.tryRead(path)
    return text === undefined ? [] : [[path, text]]
  })
}

/** `$NAME` as a word of its own is split into words; `${NAME}` is replaced in place. */
export function expandCommand(line: string, env: Readonly<Record<string, string>>): string[] {
  const lookUp = (name: string) => (Object.hasOwn(env, name) ? (env[name] ?? '') : '')
  return splitWords(line.replace(/^[-+!]+/, '')).flatMap((word) =>
    /^\$\w+$/.test(word)
      ? splitWords(lookUp(word.slice(1)))
      : word.replace(/\$\$|\$\{(\w+)\}/g, (_, name?: string) => (name ? lookUp(name) : '$')),
  )
}

/** Sets the user and directory, then executes `argv`. A step that fails is reported and has its own exit code. */
export function launcher(file: UnitFile, argv: readonly string[], report: (message: string) => void): Program {
  return async (host) => {
    const fail = (code: number, reason: string): number => {
      report(`Failed at step ${exitNames[code]} spawning ${argv[0]}: ${reason}`)
      return code
    }
    let { fs, env } = host
    const [userName, groupName] = [setting(file, 'Service.User'), setting(file, 'Service.Group')]
    if (userName !== undefined) {
      const user = findUser(fs, userName)
      if (!user) return fail(217, 'No such process')
      const session = loginAs(fs, user)
      fs = session.fs
      env = { ...session.env, ...env }
    }
    if (groupName !== undefined) {
      const group = findGroup(fs, groupName)
      if (!group) return fail(216, 'No such process')
      fs = fs.with({ credentials: { ...fs.credentials, gid: group.gid } })
    }
    const moved = attempt(() => fs.chdir(setting(file, 'Service.WorkingDirectory') ?? '/'))
    if (moved instanceof ErrnoError) return fail(200, moved.message)
    const running = attempt(() => host.processes.replace(argv, { fs: moved, env: { ...env, PWD: moved.cwd } }))
    if (!(running instanceof ErrnoError)) return running
    report(`Unable to locate executable '${argv[0]}': ${running.message}`)
    return fail(203, running.message)
  }
}
