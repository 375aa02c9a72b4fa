// Runs real-kubectl.ts in a sandbox. The whole replay runs there, so that bash reaches the bridge on a private loopback.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, realpathSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { sandboxed } from '../../scripts/sandbox.mjs'
import { packagePath } from '../package-path.ts'
import type { Summary } from './real-kubectl.ts'
import type { FileResult } from './result.ts'

/** One line of the process's output. */
export type Message = { readonly family: string; readonly result: FileResult } | { readonly summaries: Summary[] }

export async function replayWithKubectl(
  directory: string,
  path: string,
  only: string | undefined,
  onFile: (family: string, result: FileResult) => void,
): Promise<Summary[]> {
  if (!existsSync(path)) throw new Error(`cannot run ${path} as kubectl`)
  const [recordings, kubectl, cwd] = [realpathSync(directory), realpathSync(path), realpathSync(packagePath('.'))]
  const program = [process.execPath, '--import', 'tsx', 'cli/conformance/real-kubectl-process.ts']
  const readable = [cwd, process.execPath, recordings, kubectl]
  const command = sandboxed([...program, recordings, kubectl, only ?? ''], { cwd, readable })
  const env = { PATH: process.env['PATH'], WHEELHOUSE_SANDBOX: '1' }
  const child = spawn(...command, { env, stdio: ['ignore', 'pipe', 'pipe'] })
  let stderr = ''
  child.stderr.on('data', (chunk) => (stderr += String(chunk)))
  const closed = once(child, 'close')
  let summaries: Summary[] | undefined
  for await (const line of createInterface(child.stdout)) {
    const message = JSON.parse(line) as Message
    if ('summaries' in message) summaries = message.summaries
    else onFile(message.family, message.result)
  }
  await closed
  if (!summaries) throw new Error(stderr.trim() || 'the sandboxed replay ended without a result')
  return summaries
}
