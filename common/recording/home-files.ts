// How the editor names files.

/** The name of a `file` input with what a new cluster's home directory starts with. */
export const homeArchive = '~/'

/** The longest text that the editor opens, in characters. */
export const maxBufferLength = 1_000_000

/** Of the laptop's user, or of root on a lesson's machine. */
export function homeOf(machine: string | undefined): string {
  return machine ? '/root' : '/home/user'
}

/** Relative to the home directory, if the absolute `path` is in it. */
export function nameOfPath(path: string, machine: string | undefined): string {
  const home = `${homeOf(machine)}/`
  return `${path}/`.startsWith(home) ? path.slice(home.length) : path
}

export function lastPart(name: string): string {
  return name.slice(name.lastIndexOf('/') + 1)
}
