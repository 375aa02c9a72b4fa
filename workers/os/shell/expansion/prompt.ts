// The backslash sequences of PS1.
import { basename } from '../../fs/path.ts'
import { userName } from '../../users/accounts.ts'
import type { Shell } from '../state/shell.ts'

/** `path` with the home directory as `~`. */
export function abbreviateHome(shell: Shell, path: string): string {
  const home = shell.variables.text('HOME') ?? ''
  return home.length > 1 && `${path}/`.startsWith(`${home}/`) ? `~${path.slice(home.length)}` : path
}

/** Drops what stands between `\[` and `\]`: the terminal shows no colors from a shell. `protect` escapes the inserted text. */
export function decodePrompt(shell: Shell, prompt: string, protect: (value: string) => string = String): string {
  const { host, fs } = shell
  const directory = abbreviateHome(shell, shell.directory)
  const values: Readonly<Record<string, string>> = {
    u: userName(fs, fs.credentials.uid),
    h: host.hostname.split('.', 1)[0] ?? '',
    H: host.hostname,
    w: directory,
    W: basename(directory) || '/',
    s: basename(shell.name),
    t: host.clock.timestamp().slice(11, 19),
    n: '\n',
    $: fs.credentials.uid === 0 ? '#' : '$',
    '\\': '\\',
  }
  return prompt.replace(/\\\[.{0,200}?\\\]|\\(.)/gs, (whole, letter?: string) =>
    letter ? protect(values[letter] ?? whole) : '',
  )
}
