// ssh and scp: run a command on another machine or type into its shell, and put a file there.
import type { Program } from '../../simulation/host.ts'
import { fail, failed, runRemote } from './remote-command.ts'

const withValue = /^-[iloFpJ]$/
const usage = 'usage: ssh [user@]machine [command [argument ...]]\n'

export const ssh: Program = async (host) => {
  const { options, rest } = split(host.args)
  const [where = '', ...words] = rest
  if (where === '') return fail(host, usage)
  const command = words.length === 0 ? undefined : words.join(' ')
  if (command === undefined && !host.stdio.isTerminal)
    return fail(host, `ssh: a shell to type into needs a terminal: name a command\n${usage}`)
  const code = await runRemote(host, where, { command }, (stream) => {
    if (!options.includes('-n')) host.stdio.onStdin((text) => stream.upload({ text }), command === undefined)
  })
  if (command === undefined && code !== failed)
    host.stdio.stdout(`Connection to ${where.replace(/^.*@/, '')} closed.\n`)
  return code
}

export const scp: Program = async (host) => {
  const [source = '', target = '', ...more] = split(host.args).rest
  const [, where = '', path = ''] = /^([^:/]+):(.*)$/.exec(target) ?? []
  if (where === '' || more.length > 0 || source.includes(':'))
    return fail(host, 'usage: scp file [user@]machine:path\nscp: other ways are not simulated\n')
  const home = host.env['PWD'] ?? host.env['HOME'] ?? ''
  const file = source.startsWith('/') ? source : `${home}/${source}`
  if (!host.disk.has(file)) return fail(host, `scp: stat local "${source}": No such file or directory\n`)
  const name = source.slice(source.lastIndexOf('/') + 1)
  const place = path === '' || path.endsWith('/') ? path + name : path
  return runRemote(host, where, { path: place, content: host.disk.read(file) })
}

/** Options come first, some with a value of their own. */
function split(args: readonly string[]): { options: readonly string[]; rest: readonly string[] } {
  let first = 0
  while (args[first]?.startsWith('-')) first += withValue.test(args[first] ?? '') ? 2 : 1
  return { options: args.slice(0, first), rest: args.slice(first) }
}
