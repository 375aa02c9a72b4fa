// Tab completion behind ssh. The laptop's shell does not know the other machine, so this reads the host and the directory
// from the prompt and looks at that machine's disk.

import type { FileView } from '#workers/contract/machine-details.ts'
import type { Completion, TerminalId } from '#workers/contract/terminal.ts'
import { complete, machineDetails } from '../../bridge/commands.ts'

const commandDirectories = ['/usr/local/bin', '/usr/bin', '/usr/sbin']

export async function completeRemotely(
  prompt: string,
  line: string,
  cursor: number,
  terminal: TerminalId,
): Promise<Completion> {
  const [, user, host, cwd = ''] = /^([\w-]+)@([\w.-]+):(.*)[#$] $/.exec(prompt) ?? []
  const typed = (
    line
      .slice(0, cursor)
      .split(/[;|&(]/)
      .at(-1) ?? ''
  ).replace(/^\s*(sudo\s+)?/, '')
  const words = typed.split(/[\s=<>]+/)
  const word = words.at(-1) ?? ''
  const offer = (texts: readonly string[]): Completion => ({
    from: cursor - word.length,
    candidates: [...new Set(texts)].filter((text) => text.startsWith(word)).map((text) => ({ text, hint: '' })),
  })
  if (host === undefined) return offer([])
  const home = user === 'root' ? '/root' : `/home/${user}`
  const command = words.length > 1 ? words[0] : undefined
  if (!word.includes('/')) {
    if (command === undefined) {
      const files = await Promise.all(commandDirectories.map((path) => list(host, path)))
      return offer(files.flat().map(({ name }) => name))
    }
    if ((command === 'kubectl' || command === 'k') && words.at(-2) !== '-f') {
      const args = typed.slice(command.length)
      const local = `kubectl --namespace=${await namespaceOn(host, home)}${args}`
      const { from, candidates } = await complete(local, local.length, terminal)
      return { from: from + cursor - local.length, candidates }
    }
    if ((command === 'systemctl' || command === 'journalctl') && words.length > 2) {
      const details = await machineDetails(host, { type: 'units' })
      return offer(details.type === 'units' ? details.units.map(({ name }) => name) : [])
    }
  }
  const prefix = word.slice(0, word.lastIndexOf('/') + 1)
  const path = (/^[/~]/.test(prefix) ? prefix : `${cwd}/${prefix}`).replace(/^~/, home)
  return offer(
    (await list(host, path)).map(
      ({ name, type }) =>
        `${prefix}${name.replace(/[^\p{L}\p{N}_.@:+,-]/gu, '\\$&')}${type === 'directory' ? '/' : ''}`,
    ),
  )
}

async function namespaceOn(machine: string, home: string): Promise<string> {
  const details = await machineDetails(machine, { type: 'kubeconfig', path: `${home}/.kube/config` })
  return details.type === 'kubeconfig' ? details.namespace : 'default'
}

async function list(machine: string, path: string): Promise<readonly FileView[]> {
  const details = await machineDetails(machine, { type: 'path', path })
  // A name with control characters would steer the terminal.
  return details.type === 'directory' ? details.entries.filter(({ name }) => !/\p{Cc}/u.test(name)) : []
}
