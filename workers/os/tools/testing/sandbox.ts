// Runs programs on one simulated machine, as an unprivileged user. Each sandbox has a directory of its own.
import { machineWorld } from '#workers/cluster/testing/machine-world.ts'
import type { Program } from '#workers/simulation/host.ts'
import { defaultPath } from '../../fs/executable.ts'
import type { FileSystem } from '../../fs/file-system.ts'
import { dirname } from '../../fs/path.ts'

type Result = { out: string; err: string; code: number }

export type Sandbox = {
  readonly fs: FileSystem
  /** Starts a server on the machine, as root. */
  start(program: Program): void
  /** Throws if the program panics or does not end. */
  exec(argv: readonly string[], input?: string): Promise<Result>
  /** Standard output, standard error, and `[CODE]` after a failure. */
  run(argv: readonly string[], input?: string): Promise<string>
}

let world: ReturnType<typeof machineWorld> | undefined
let count = 0

export async function sandbox(files: Readonly<Record<string, string>> = {}): Promise<Sandbox> {
  const { machine } = await (world ??= machineWorld())
  const { agenda } = machine.network
  const cwd = `/tmp/sandbox-${++count}`
  const fs = machine.disk.fs.with({ cwd, credentials: { uid: 65_534, gid: 65_534, groups: [] } })
  fs.mkdir(cwd)
  for (const [path, text] of Object.entries(files)) {
    fs.mkdir(dirname(path), { recursive: true })
    fs.writeFile(path, text)
  }
  const exec = async (argv: readonly string[], input = ''): Promise<Result> => {
    const result: Result = { out: '', err: '', code: 0 }
    let problem: string | undefined = 'it did not end'
    const process = machine.start('test', (host) => host.processes.replace(argv), {
      fs,
      env: { PATH: defaultPath, PWD: cwd },
      quiet: true,
      stdout: (text) => void (result.out += text),
      stderr: (text) => void (result.err += text),
    })
    if (input !== '') process.stdin(input)
    process.stdin(undefined)
    process.onExit(({ code, message }) => {
      ;[result.code, problem] = [code, message]
    })
    await agenda.run({ untilMs: agenda.nowMs + 300_000, shouldStop: () => !process.alive })
    if (problem) throw new Error(`${JSON.stringify(argv)} on ${JSON.stringify(input)}: ${problem}`)
    return result
  }
  const run = async (argv: readonly string[], input?: string): Promise<string> => {
    const { out, err, code } = await exec(argv, input)
    return out + err + (code === 0 ? '' : `[${code}]`)
  }
  return { fs, exec, run, start: (program) => void machine.start('server', program, { quiet: true }) }
}
