// What all commands share: --help, error messages and exit codes (0 success, 1 failure, 2 usage error).
import { type FlagDefaults, Flags, OperandError, UsageError } from './flags.ts'

/** The process as a command sees it. */
export type Io = {
  stdout(text: string): void
  stderr(text: string): void
  /** Starts handling SIGINT and SIGTERM, and resolves at the first one. */
  interrupted(): Promise<void>
}

export type Command = {
  readonly usage: string
  readonly flags: FlagDefaults
  /** The switches that also accept `--name=VALUE`. */
  readonly optionalValues?: readonly string[]
  readonly takesOperands?: boolean
  /** What standard output gets when the command throws. The arguments may be invalid. */
  errorOutput?(args: readonly string[], message: string): string
  /** Resolves with the exit code. */
  run(flags: Flags, io: Io): Promise<number>
}

export async function runCommand(command: Command, args: readonly string[], io: Io): Promise<number> {
  try {
    const flags = new Flags(args, { ...command.flags, help: false, h: false }, command.optionalValues)
    if (flags.has('help') || flags.has('h')) {
      io.stdout(`${command.usage}\n`)
      return 0
    }
    if (!command.takesOperands && flags.operands.length > 0)
      throw new UsageError(`unexpected argument "${flags.operands[0]}"`)
    return await command.run(flags, io)
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    if (command.errorOutput) io.stdout(command.errorOutput(args, message))
    io.stderr(`error: ${message}\n`)
    if (!(error instanceof UsageError)) return 1
    if (!(error instanceof OperandError)) io.stderr(`\n${command.usage}\n`)
    return 2
  }
}

/** Runs `main` on the real process and exits once its output is flushed. */
export async function runProcess(main: (args: readonly string[], io: Io) => Promise<number>): Promise<never> {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    // The reader has enough, as in `| head`. 141 is how a shell reports SIGPIPE.
    if (error.code === 'EPIPE') process.exit(141)
    throw error
  })
  const code = await main(process.argv.slice(2), {
    stdout: (text) => process.stdout.write(text),
    stderr: (text) => process.stderr.write(text),
    // The handlers stay: npm forwards a Ctrl-C that the terminal has delivered already.
    interrupted: () => new Promise((resolve) => process.on('SIGINT', () => resolve()).on('SIGTERM', () => resolve())),
  })
  for (const stream of [process.stdout, process.stderr]) await new Promise((flushed) => stream.write('', flushed))
  process.exit(code)
}
