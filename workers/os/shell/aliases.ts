// What an alias stands for is read as if it had been typed: a command with quotes, a pipe, a function that is called at once.
import { type ParsedInput, parseInput } from './grammar/parser.ts'
import type { Command, ListItem, Pipeline, Word } from './grammar/syntax.ts'

type Simple = Extract<Command, { type: 'simple' }>

/**
 * The script that takes the command's place; undefined when it begins with no alias. A quoted word, as in `\ls`, never is one.
 * Assignments stay in front, and further words go to the end: `alias kx='f() { …; } ; f'`, `kx dev`.
 */
export function unfoldAlias(command: Simple, aliases: ReadonlyMap<string, string>): ParsedInput | undefined {
  const [typed, ...further] = command.words
  const name = plainText(typed)
  const text = aliases.get(name ?? '')
  if (name === undefined || text === undefined) return undefined
  const parsed = parseInput(text)
  if (parsed.type !== 'script') return parsed
  const assigned = atStart(parsed.script, (first) => ({
    ...first,
    assignments: [...command.assignments, ...first.assignments],
    // `alias ls='ls -l'` means the program.
    words: plainText(first.words[0]) === name ? [quoted(name), ...first.words.slice(1)] : first.words,
  }))
  const script = atEnd(assigned, (last) => ({ ...last, words: [...last.words, ...further] }))
  return { type: 'script', script }
}

function plainText(word: Word | undefined): string | undefined {
  const [part] = word ?? []
  return word?.length === 1 && part?.type === 'text' && !part.quoted ? part.text : undefined
}

function quoted(text: string): Word {
  return [{ type: 'text', text, quoted: true }]
}

type Change = (command: Simple) => Command

function changed(command: Command, change: Change): Command {
  return command.type === 'simple' ? change(command) : command
}

function atStart([item, ...items]: readonly ListItem[], change: Change): ListItem[] {
  if (!item) return []
  const [command, ...commands] = item.first.commands
  const first = command ? { ...item.first, commands: [changed(command, change), ...commands] } : item.first
  return [{ ...item, first }, ...items]
}

function atEnd(items: readonly ListItem[], change: Change): ListItem[] {
  const item = items.at(-1)
  if (!item) return []
  const inLast = (pipeline: Pipeline): Pipeline => {
    const last = pipeline.commands.at(-1)
    return last ? { ...pipeline, commands: [...pipeline.commands.slice(0, -1), changed(last, change)] } : pipeline
  }
  const end = item.rest.at(-1)
  const changedItem = end
    ? { ...item, rest: [...item.rest.slice(0, -1), { ...end, pipeline: inLast(end.pipeline) }] }
    : { ...item, first: inLast(item.first) }
  return [...items.slice(0, -1), changedItem]
}
