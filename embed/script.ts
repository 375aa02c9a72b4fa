// Parses what an author writes: manifests, commands and times.

export type ScriptStep = {
  readonly type: 'yaml' | 'command'
  readonly text: string
  /** Where it starts in a Markdown fence. */
  readonly line?: number
}

/** A block that runs when the reader presses its button. */
export type ReaderAction = { readonly label: string; readonly steps: readonly ScriptStep[] }

export type Script = {
  /** Runs before the start point. */
  readonly setup: ScriptStep[]
  /** Is played back. */
  readonly played: ScriptStep[]
  readonly actions: ReaderAction[]
}

/**
 * The blocks in a hash of the form `#yaml=…&commands=…`, in order. `setup=` or `try=LABEL` before a block gives it that role,
 * and `line=N` its place in a fence. A run link may come first.
 */
export function scriptOf(hash: string): Script {
  const script: Script = { setup: [], played: [], actions: [] }
  let marks = new Map<string, string>()
  for (const [key, value] of new URLSearchParams(hash.slice(1))) {
    if (key !== 'yaml' && key !== 'commands') {
      marks.set(key, value)
      continue
    }
    const steps = stepsOf(key, dedent(value), Number(marks.get('line')))
    const label = marks.get('try')
    if (label === undefined) script[marks.has('setup') ? 'setup' : 'played'].push(...steps)
    else if (steps.length > 0) script.actions.push({ label: label.trim(), steps })
    marks = new Map()
  }
  return script
}

/** `firstLine` is NaN outside a fence. */
function stepsOf(key: 'yaml' | 'commands', text: string, firstLine: number): ScriptStep[] {
  const at = (index: number) => firstLine > 0 && { line: firstLine + index }
  if (key === 'yaml') return text === '' ? [] : [{ type: 'yaml', text: `${text}\n`, ...at(0) }]
  const lines = text.split('\n')
  const steps: ScriptStep[] = []
  // In a fence that starts with a prompt, the other lines are pasted output.
  const isTranscript = firstLine > 0 && prompt.test(text)
  for (let start = 0, end = 0; start < lines.length; start = end) {
    end = start + 1
    if (isTranscript && !prompt.test(lines[start] ?? '')) continue
    end = commandEnd(lines, start)
    const command = lines.slice(start, end).join('\n')
    if (!noCommand.test(command)) steps.push({ type: 'command', text: command.replace(/^\s*(\$ )?/, ''), ...at(start) })
  }
  return steps
}

const prompt = /^\s*\$ /
const noCommand = /^\s*(#|$)/

/** `service/shop` or `service/NAMESPACE/shop` as the target of a traffic fault; undefined for anything else. */
export function parseTrafficTarget(text: string): string | undefined {
  const [, kind, namespace = 'default', name] =
    /^(service|ingress|gateway)\/(?:([a-z0-9-]+)\/)?([a-z0-9.-]+)$/.exec(text.trim()) ?? []
  return kind && `${kind}/${namespace}/${name}`
}

/** Removes the indentation and the blank lines that come from the surrounding HTML. */
function dedent(text: string): string {
  const lines = text
    .replace(/^\s*\n/, '')
    .trimEnd()
    .split(/\r?\n/)
  const indent = lines.reduce(
    (least, line) => (line.trim() === '' ? least : Math.min(least, line.search(/\S/))),
    Number.POSITIVE_INFINITY,
  )
  return lines.map((line) => line.slice(indent)).join('\n')
}

/** The index after the command that starts at `start`. A trailing backslash, pipe or `&&`, or a here-document, continues it. */
export function commandEnd(lines: readonly string[], start: number): number {
  if (noCommand.test(lines[start] ?? '')) return start + 1
  let delimiter: string | undefined
  for (let index = start; index < lines.length; index++) {
    const line = lines[index] ?? ''
    if (delimiter === undefined) delimiter = /(?<!<)<<-?\s*['"]?([A-Za-z_]\w*)/.exec(line)?.[1]
    else if (line.trim() === delimiter) delimiter = undefined
    if (delimiter === undefined && !/(\\|\||&&)$/.test(line)) return index + 1
  }
  return lines.length
}

/** `90`, `90.5s` or `1:30` in ms; undefined for anything else. */
export function parseTime(text: string): number | undefined {
  const [, minutes = '0', seconds] = /^(?:(\d+):)?(\d+(?:\.\d+)?)s?$/.exec(text.trim()) ?? []
  return seconds === undefined ? undefined : Math.round((Number(minutes) * 60 + Number(seconds)) * 1000)
}
