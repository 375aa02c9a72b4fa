// Parses what an author writes: manifests and commands.

import { loadLine } from '../../common/figure/load-step.ts'
import { commentAbove, commentStart, prompt, withoutContinuationPrompts } from '../../common/figure/script-syntax.ts'
import { commandEnd, noCommand } from '../../common/lesson/shell-lines.ts'
import type { Excerpt } from '../../src/state/time/cues.ts'

export type ScriptStep = {
  readonly type: 'yaml' | 'command' | 'load'
  readonly text: string
  /** The default target of a load. */
  readonly traffic?: string
  /** The comment directly above it. */
  readonly caption?: string
  /** Where it starts in a Markdown fence. */
  readonly line?: number
  /** A quote, loop or here-document stays open. It must not run, because the shell would take later steps for its rest. */
  readonly isUnclosed?: true
  /** Set by `addExcerpts`. */
  excerpts?: readonly Excerpt[]
}

/** A block that runs when the reader presses its button. */
export type ReaderAction = { readonly label: string; readonly steps: readonly ScriptStep[] }

export type Script = {
  /** Runs before the start point. */
  readonly setup: ScriptStep[]
  /** Is played back. */
  readonly played: ScriptStep[]
  readonly actions: ReaderAction[]
  /** The label of each is its unparsed header. */
  readonly controls: ReaderAction[]
}

/** Asks the shell's parser, which only the worker has. */
type NeedsMoreLines = (text: string) => boolean | Promise<boolean>

/**
 * The blocks in a hash of the form `#yaml=…&commands=…`, in order. `setup=`, `try=LABEL` or `control=HEADER` before a block
 * gives it that role, and `line=N` its place in a fence. A run link may come first.
 */
export async function scriptOf(hash: string, needsMoreLines: NeedsMoreLines, traffic = ''): Promise<Script> {
  const script: Script = { setup: [], played: [], actions: [], controls: [] }
  let marks = new Map<string, string>()
  for (const [key, value] of new URLSearchParams(hash.slice(1))) {
    if (key !== 'yaml' && key !== 'commands') {
      marks.set(key, value)
      continue
    }
    const written = await stepsOf(key, dedent(value), Number(marks.get('line')), needsMoreLines)
    const steps = written.map((step) => (step.type === 'load' ? { ...step, traffic } : step))
    const label = marks.get('try')
    const header = marks.get('control')
    if (header !== undefined) script.controls.push({ label: header, steps })
    else if (label === undefined) script[marks.has('setup') ? 'setup' : 'played'].push(...steps)
    else if (steps.length > 0) script.actions.push({ label: label.trim(), steps })
    marks = new Map()
  }
  return script
}

/** `firstLine` is NaN outside a fence. */
async function stepsOf(
  key: 'yaml' | 'commands',
  text: string,
  firstLine: number,
  needsMoreLines: NeedsMoreLines,
): Promise<ScriptStep[]> {
  const at = (index: number) => firstLine > 0 && { line: firstLine + index }
  const written = text.split('\n')
  const captionOf = (index: number) => {
    const caption = commentAbove(written, index)
    return caption !== '' && { caption }
  }
  const first = written.findIndex((line) => !noCommand.test(line))
  const next = key === 'yaml' && firstLine > 0 ? nextManifest(written) : undefined
  if (next) {
    const part = (from: number, to?: number): Promise<ScriptStep[]> =>
      stepsOf(key, written.slice(from, to).join('\n').trimEnd(), firstLine + from, needsMoreLines)
    return [...(await part(0, next)), ...(await part(next))]
  }
  if (key === 'yaml') return text === '' ? [] : [{ type: 'yaml', text: `${text}\n`, ...at(0), ...captionOf(first) }]
  const steps: ScriptStep[] = []
  // In a fence that starts with a prompt, the other lines are pasted output.
  const isTranscript = firstLine > 0 && prompt.test(written[first] ?? '')
  const lines = isTranscript ? withoutContinuationPrompts(written) : written
  for (let start = 0, end = 0; start < lines.length; start = end) {
    end = start + 1
    const line = lines[start]?.trim() ?? ''
    if (loadLine.test(line)) steps.push({ type: 'load', text: line, ...at(start), ...captionOf(start) })
    if (isTranscript && !prompt.test(lines[start] ?? '')) continue
    const textUntil = (index: number): string => lines.slice(start, index).join('\n').replace(prompt, '').trimStart()
    if (noCommand.test(textUntil(end))) continue
    while (end <= lines.length && (await needsMoreLines(textUntil(end)))) end++
    const isUnclosed = end > lines.length
    if (isUnclosed) end = commandEnd(lines, start)
    steps.push({
      type: 'command',
      text: textUntil(end),
      ...at(start),
      ...captionOf(start),
      ...(isUnclosed && { isUnclosed }),
    })
  }
  return steps
}

/** Where a second manifest follows a blank line without `---`. Read as one document, its keys would replace those of the first. */
function nextManifest(lines: readonly string[]): number | undefined {
  const seen = new Set<string>()
  for (const [index, line] of lines.entries()) {
    if (line.startsWith('---')) seen.clear()
    const key = /^(apiVersion|kind):/.exec(line)?.[0]
    if (!key) continue
    const start = commentStart(lines, index)
    if (seen.has(key) && lines[start - 1]?.trim() === '') return start
    seen.add(key)
  }
  return undefined
}

/** Whether the command shows changes until Ctrl-C. In a pipeline or a list, it may be meant to end otherwise. */
export function isWatch(command: string): boolean {
  return (
    /^watch |^(kubectl|k) (.* )?(get|events) (.* )?(-w|--watch(-only|=true)?)( |$)/.test(command) &&
    !/[|&;]/.test(command)
  )
}

/** Removes the indentation and the blank lines that come from the surrounding HTML. */
function dedent(text: string): string {
  const lines = text
    .replace(/^\s*\n/, '')
    .trimEnd()
    .split(/\r\n?|\n/)
  const indent = lines.reduce(
    (least, line) => (line.trim() === '' ? least : Math.min(least, line.search(/\S/))),
    Number.POSITIVE_INFINITY,
  )
  return lines.map((line) => line.slice(indent)).join('\n')
}
