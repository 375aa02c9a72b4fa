// The syntax that fences and scripts share. The host page loads this too, so it must not import the shell's parser.

/** `$ `, `% `, `❯ `, `~/app ❯ `, `[root@master ~]# `, `user@laptop:~$ ` or `me@mac app % `. A lone `#` starts a comment. */
export const prompt = /^\s*(?:[$%]|[^\s#]* ?❯|\[[\w.-]+@[^\]]+\] ?[$#]|[\w.-]+@[\w.-]+(?:[: ]\S+)? ?[$#%]) +/

/** Removes the `> ` that a shell prints before the further lines of a command. */
export function withoutContinuationPrompts(lines: readonly string[]): string[] {
  return lines.map((line) => line.replace(/^>( |$)/, ''))
}

/** `90`, `90.5s` or `1:30` in ms; undefined for anything else. */
export function parseTime(text: string): number | undefined {
  const [, minutes = '0', seconds] = /^(?:(\d+):)?(\d+(?:\.\d+)?)s?$/.exec(text.trim()) ?? []
  return seconds === undefined ? undefined : Math.round((Number(minutes) * 60 + Number(seconds)) * 1000)
}

export const trafficTargetPattern = /^(service|ingress|gateway)\/(?:([a-z0-9-]+)\/)?([a-z0-9.-]+)$/

/** `service/shop` or `service/NAMESPACE/shop` as the target of a traffic fault; undefined for anything else. */
export function parseTrafficTarget(text: string): string | undefined {
  const [, kind, namespace = 'default', name] = trafficTargetPattern.exec(text.trim()) ?? []
  return kind && `${kind}/${namespace}/${name}`
}

/** Where the comment lines directly above `lines[index]` begin. A `# load:` line is a step, not a comment. */
export function commentStart(lines: readonly string[], index: number): number {
  let start = index
  while (/^#(?!!| ?load:)/.test(lines[start - 1] ?? '')) start--
  return start
}

/** The comment directly above `lines[index]` as one line of text, or ''. */
export function commentAbove(lines: readonly string[], index: number): string {
  return lines
    .slice(commentStart(lines, index), index)
    .map((line) => line.replace(/^#+/, '').trim())
    .filter((line) => /[\p{L}\p{N}]/u.test(line))
    .join(' ')
}

/** Characters in the file of a figure's `manifest`. */
export const maxManifestLength = 1_000_000
