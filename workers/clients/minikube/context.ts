// What minikube's commands share. They have no state of their own: they run kubectl and ssh against the current cluster.
import { type JsonObject, listAt, stringAt } from '../../apimachinery/json-value.ts'
import type { Node } from '../../apis/core/types.ts'
import type { Command as CobraCommand } from '../../lib/cobra/command.ts'
import type { Invocation } from '../../lib/cobra/execute.ts'
import { Failure } from '../../lib/cobra/exit.ts'
import { attempt, ErrnoError } from '../../os/fs/errno.ts'
import type { Host } from '../../simulation/host.ts'

export type Context = Invocation & { readonly host: Host; readonly out: (text: string) => void }
export type Command = CobraCommand<Context>

type Result = { readonly code: number; readonly stdout: string; readonly stderr: string }
export type ClusterNode = { readonly name: string; readonly address: string; readonly isControlPlane: boolean }

export function fail(message: string): never {
  throw new Failure(1, message)
}

export async function tryRun({ host }: Context, argv: readonly string[], input = ''): Promise<Result> {
  const result = { code: 0, stdout: '', stderr: '' }
  const collect = (stream: 'stdout' | 'stderr') => (text: string) => void (result[stream] += text)
  const child = attempt(() =>
    host.processes.exec(argv, { stdout: collect('stdout'), stderr: collect('stderr'), quiet: true }),
  )
  if (child instanceof ErrnoError) return { code: 127, stdout: '', stderr: `${argv[0]}: ${child.message}` }
  const ended = host.signal()
  child.onExit(({ code }) => {
    result.code = code
    ended.notify()
  })
  if (input !== '') child.stdin(input)
  child.stdin(undefined)
  await ended.wait()
  return result
}

/** Resolves with the standard output, or fails with the standard error. */
export async function run(context: Context, argv: readonly string[], input = ''): Promise<string> {
  const { code, stdout, stderr } = await tryRun(context, argv, input)
  return code === 0 ? stdout : fail(stderr.trim().replace(/^error: /i, ''))
}

/** Hands the terminal to another program. */
export async function replaceWith({ host }: Context, argv: readonly string[]): Promise<number> {
  try {
    return await host.processes.replace(argv)
  } catch (error) {
    if (!(error instanceof ErrnoError)) throw error
    return fail(`${argv[0]}: ${error.message}`)
  }
}

export async function getJson(context: Context, ...args: readonly string[]): Promise<JsonObject> {
  return JSON.parse(await run(context, ['kubectl', 'get', '--output=json', ...args])) as JsonObject
}

/** The first node is a control plane node, which plays minikube's primary node. */
export async function clusterNodes(context: Context): Promise<readonly [ClusterNode, ...ClusterNode[]]> {
  const [first, ...others] = (listAt(await getJson(context, 'nodes'), 'items') as readonly Node[])
    .map(({ metadata, status }) => ({
      name: metadata.name,
      address: stringAt(
        status?.addresses?.find(({ type }) => type === 'InternalIP'),
        'address',
      ),
      isControlPlane: metadata.labels?.['node-role.kubernetes.io/control-plane'] !== undefined,
    }))
    .sort((a, b) => Number(b.isControlPlane) - Number(a.isControlPlane))
  return first ? [first, ...others] : fail('the cluster has no nodes')
}

/** The node that --node names, or the primary one. */
export async function chosenNode(context: Context): Promise<ClusterNode> {
  const nodes = await clusterNodes(context)
  const name = context.flags.string('node') || nodes[0].name
  return (
    nodes.find((node) => node.name === name) ??
    fail(`node "${name}" not found. Nodes: ${nodes.map((node) => node.name).join(', ')}`)
  )
}

export function boxTable(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((row) => row[i]?.length ?? 0)))
  const rule = `|${widths.map((width) => '-'.repeat(width + 2)).join('|')}|\n`
  const [header, ...body] = rows.map((row) => `| ${row.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(' | ')} |\n`)
  return `${rule}${header}${rule}${body.join('')}${rule}`
}
