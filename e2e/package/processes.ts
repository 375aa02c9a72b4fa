// Child processes for the tests of the package and of the npm scripts.
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { promisify } from 'node:util'
import { onTestFinished } from 'vitest'
import { killTree } from './stalled.ts'

type Options = { readonly cwd?: string; readonly env?: Readonly<Record<string, string>>; readonly signal?: AbortSignal }

// Vitest's NODE_ENV would select development builds, and its NODE_PATH would expose the checkout's modules.
const inherited = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(NODE_ENV|NODE_PATH|VITEST.*|npm_config_local_prefix)$/.test(name)),
)

/** Runs Node and resolves with its standard output. Rejects with all output unless it exits with 0. */
export async function node(args: readonly string[], { cwd, env, signal }: Options = {}): Promise<string> {
  signal?.throwIfAborted()
  const options = { cwd, env: { ...inherited, NO_COLOR: '1', ...env }, maxBuffer: 2 ** 26 }
  const run = promisify(execFile)(process.execPath, args, options)
  let stopped = ''
  const stop = (): void => {
    if (run.child.pid) stopped = `did not finish, with these processes left: ${killTree(run.child.pid).join(' | ')}\n`
  }
  signal?.addEventListener('abort', stop)
  try {
    return (await run).stdout
  } catch (error) {
    const { message, stdout } = error as Error & { stdout: string }
    throw new Error(`${stopped}${message}\n${stdout}`)
  } finally {
    signal?.removeEventListener('abort', stop)
  }
}

export function npm(args: readonly string[], options: Options = {}): Promise<string> {
  const cli = process.env['npm_execpath']
  if (cli === undefined) throw new Error('run these tests through npm or npx')
  return node([cli, '--no-audit', '--no-fund', '--no-update-notifier', ...args], options)
}

/** Starts a server for the rest of the test, and resolves with the first URL that it prints. */
export function serve(args: readonly string[], { cwd }: Options = {}): Promise<string> {
  const child = spawn(process.execPath, args, { cwd, env: inherited, stdio: ['ignore', 'pipe', 'inherit'] })
  const exited = once(child, 'exit')
  onTestFinished(async () => {
    child.kill()
    await exited
  })
  return new Promise((resolve, reject) => {
    child.on('exit', (code) => reject(new Error(`${args.join(' ')} exited with ${code}`)))
    child.stdout.on('data', (data) => {
      const [url] = /http:\/\/\S+/.exec(String(data)) ?? []
      if (url) resolve(url)
    })
  })
}
