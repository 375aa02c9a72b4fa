// Child processes for the tests of the package and of the npm scripts.
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { promisify } from 'node:util'
import { onTestFinished } from 'vitest'

type Options = { readonly cwd?: string; readonly env?: Readonly<Record<string, string>> }

// Vitest's NODE_ENV would select development builds, and its NODE_PATH would expose the checkout's modules.
const inherited = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(NODE_ENV|NODE_PATH|VITEST.*|npm_config_local_prefix)$/.test(name)),
)

/** Runs Node and resolves with its standard output. Rejects with all output unless it exits with 0. */
export async function node(args: readonly string[], { cwd, env }: Options = {}): Promise<string> {
  try {
    const options = { cwd, env: { ...inherited, NO_COLOR: '1', ...env }, maxBuffer: 2 ** 26 }
    return (await promisify(execFile)(process.execPath, args, options)).stdout
  } catch (error) {
    const { message, stdout } = error as Error & { stdout: string }
    throw new Error(`${message}\n${stdout}`)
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
