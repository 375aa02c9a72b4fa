// ssh and scp: run a command or a shell on another machine, and copy files between machines.
import { getopt, type OptionSpec } from '../../lib/flags/getopt.ts'
import { Failure } from '../../os/admin/command.ts'
import { readTree, writeTrees } from '../../os/net/file-transfer.ts'
import { tool } from '../../os/tools/context.ts'
import { paneVariable } from '../../os/tools/pane-variable.ts'
import type { CopiedFile, Ssh } from '../../protocols/ssh.ts'
import type { ClientStream, Program } from '../../simulation/host.ts'
import { connect, failureCode } from './connection.ts'

const sshOptions: OptionSpec = {
  flags: 'l= p= o= F= i= n q t T',
  harmless: '4 a A C x',
  unsupported: 'D= f J= L= N R= W=',
  stopAtOperand: true,
}

/** Options may also follow the destination. */
function moveOptionsFirst(args: readonly string[]): readonly string[] {
  const [destination, ...rest] = getopt(args, sshOptions).operands
  if (destination === undefined) return args
  const command = getopt(rest, sshOptions).operands
  const options = [...args.slice(0, -rest.length - 1), ...rest.slice(0, rest.length - command.length)]
  return [...options.filter((word) => word !== '--'), '--', destination, ...command]
}

export const ssh: Program = tool(
  { ...sshOptions, usage: '[USER@]HOST [COMMAND]', rewrite: moveOptionsFirst, failureCode, version: 'OpenSSH_10.0p2' },
  async (io) => {
    const { host, options } = io
    const [destination, ...words] = io.operands
    if (destination === undefined)
      throw new Failure('usage: ssh [options] [user@]host [command [argument ...]]', failureCode)
    const command = words.length > 0 ? words.join(' ') : undefined
    const wantsTerminal = (options.last('t', 'T') ?? (command === undefined ? 't' : 'T')) === 't'
    const isTerminal = wantsTerminal && host.stdio.isTerminal && !options.has('n')
    const say = (line: string): void => void (options.has('q') || io.err(`${line}\n`))
    if (wantsTerminal && !isTerminal) say('Pseudo-terminal will not be allocated because stdin is not a terminal.')
    const forwarded = isTerminal ? ['TERM', paneVariable] : []
    const env = Object.fromEntries(Object.entries(host.env).filter(([name]) => forwarded.includes(name)))
    const onOpen = (stream: ClientStream<Ssh>): void =>
      options.has('n')
        ? stream.upload({ text: undefined })
        : host.stdio.onStdin((text) => stream.upload({ text }), isTerminal)
    const connection = { destination, user: options.get('l'), port: options.get('p'), onOpen }
    const code = await connect(io, connection, { type: 'session', command, isTerminal, env })
    if (isTerminal) say(`Connection to ${destination.replace(/^.*@/, '')} closed.`)
    return code
  },
)

/** `[user@]host:path`, or a local path. */
function parseLocation(text: string): { readonly destination: string | undefined; readonly path: string } {
  const [, destination, path = text] = /^([^:/]+):(.*)$/s.exec(text) ?? []
  return { destination, path }
}

/** It shows no progress meter. */
export const scp: Program = tool(
  {
    usage: '[[USER@]HOST:]SOURCE... [[USER@]HOST:]TARGET',
    flags: 'r p q P= o= F= i=',
    harmless: '3 4 B C O T',
    unsupported: 'J= l=',
  },
  async (io) => {
    const { fs, options } = io
    const sources = io.operands.map(parseLocation)
    const target = sources.pop()
    if (!target || sources.length === 0) throw new Failure('usage: scp [options] source ... target')
    const [port, isRecursive, preserves] = [options.get('P'), options.has('r'), options.has('p')]
    const files: CopiedFile[] = []
    let code = 0
    for (const { destination, path } of sources) {
      const onFile = (file: CopiedFile): void => void files.push(file)
      if (destination !== undefined)
        code =
          (await connect(io, { destination, port, onFile }, { type: 'download', pattern: path, isRecursive })) || code
      else if (io.try(`stat local "${path}"`, () => fs.stat(path), failureCode))
        files.push(...readTree(fs, path, isRecursive, (message) => io.warn(message)))
    }
    const { destination, path } = target
    if (destination === undefined) writeTrees(fs, files, path, preserves, (message) => io.warn(message))
    else if (files.length > 0)
      code = (await connect(io, { destination, port }, { type: 'upload', files, target: path, preserves })) || code
    return code
  },
)
