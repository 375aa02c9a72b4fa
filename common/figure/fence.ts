// The text of a `wheelhouse` code block, as the attributes and blocks of <wheelhouse-cluster>, and back. Everything that is
// not a manifest or a command is a comment, so the block stays valid where it is shown as code.

import { allParts, aspects, parseParts } from '../lesson/parts.ts'
import { commandEnd } from '../lesson/shell-lines.ts'
import { parseViewName, viewSyntax } from '../lesson/view-name.ts'
import { goalPattern, goalSyntax } from './control-syntax.ts'
import { viewable } from './options.ts'
import { commentStart, parseTime, prompt, trafficTargetPattern, withoutContinuationPrompts } from './script-syntax.ts'

export type Block = {
  readonly type: 'yaml' | 'commands'
  readonly role: 'setup' | 'play' | 'try' | 'control'
  /** The button of a `try` block, or the header of a control; otherwise ''. */
  readonly label: string
  readonly text: string
}

export type Fence = { readonly attributes: Readonly<Record<string, string>>; readonly blocks: readonly Block[] }

export type Mistake = {
  readonly line: number
  readonly kind: 'unknown' | 'invalid' | 'repeated' | 'misplaced' | 'empty' | 'capitalized'
  /** What the author wrote. */
  readonly text: string
  /** The valid names or values, without words that would need translation. */
  readonly expected: string
}

/** Lines count from 1. An attribute with a mistake is left out. */
export type ParsedFence = Pick<Fence, 'attributes'> & {
  readonly blocks: readonly (Block & { readonly line: number })[]
  readonly mistakes: readonly Mistake[]
}

/** A value is valid if `accepts` returns anything truthy for it. */
type Rule = readonly [expected: string, accepts: (value: string) => unknown]

const oneOf = (...values: readonly string[]): Rule => [values.join(', '), (value) => values.includes(value)]
const numberIn = (min: number, max: number, pattern = /^\d+$/): Rule => [
  `${min}…${max}`,
  (value) => pattern.test(value) && Number(value) >= min && Number(value) <= max,
]
const yesOrNo: Rule = ['yes, no', (value) => /^(yes|no|true|false)$/.test(value)]
const time: Rule = ['0…60:00 (45, 1:30)', (value) => (parseTime(value) ?? Number.NaN) <= 3_600_000]
const anyText: Rule = ['', () => true]
const url: Rule = ['URL', Boolean]
const [speeds, isSpeed] = numberIn(0.01, 1000, /^[\d.]+$/)
const isView = (name: string): unknown => (viewable as readonly string[]).includes(name) || parseViewName(name)

const rules: Readonly<Record<string, Rule>> = {
  view: [[...new Set([...viewable, ...viewSyntax])].join(', '), (value) => value.split(/[\s,]+/).every(isView)],
  traffic: ['service/NAME, ingress/NAME, gateway/NAME', (value) => trafficTargetPattern.test(value)],
  parts: [['all', 'none', ...allParts].join(', '), (value) => value === 'all' || parseParts(value)],
  focus: ['NAME, Kind/NAME', Boolean],
  aspect: oneOf(...aspects),
  size: oneOf('normal', 'large'),
  src: ['#w1:…', (value) => /#w\d+:[^&#\s]+$/.test(value)],
  manifest: url,
  poster: url,
  from: time,
  to: time,
  actions: yesOrNo,
  goal: [goalSyntax, (value) => goalPattern.test(value)],
  loop: yesOrNo,
  chain: yesOrNo,
  captions: yesOrNo,
  console: yesOrNo,
  reveal: yesOrNo,
  start: oneOf('seen', 'click'),
  paused: oneOf('yes', 'no'),
  speed: [`auto, ${speeds}`, (value) => value === 'auto' || isSpeed(value)],
  seed: numberIn(1, 2 ** 32 - 1),
  workers: numberIn(1, 5000),
  topology: oneOf('single', 'minikube', 'kind', 'stacked', 'external', 'cloud', 'bare', 'vagrant'),
  lang: oneOf('en', 'ko'),
  theme: oneOf('light', 'dark', 'system'),
  height: ['480, 60vh, auto', (value) => /^(auto|\d+|[\d.]+(%|[a-z]+)|(calc|clamp|min|max|var)\(.+\))$/.test(value)],
  title: anyText,
  label: anyText,
  sandbox: ['allow-scripts', (value) => value.split(/\s+/).includes('allow-scripts')],
}

export const attributeNames: readonly string[] = Object.keys(rules)

const ruleOf = (name = ''): Rule | undefined => (Object.hasOwn(rules, name) ? rules[name] : undefined)

/** As a mistake lists them. */
export function expectedValues(name: string): string {
  return ruleOf(name)?.[0] ?? ''
}

const attributeLine = /^# ?([a-z]+):(?:\s+(.*))?$/
/** Below the attributes these are captions, as in fences that were written before they were attributes. */
const captionLine = /^# ?(focus|actions|goal|aspect|chain|size|title|reveal):/
const sectionLine = /^# ?(?:(setup|play):?|(try)(?::\s*(.*))?|control:\s*((?:switch +(?:on|off)|stepper) .*))$/i
/** Ends a manifest even without a blank line. */
const commandStart = /^(kubectl|k|helm|curl|sleep|# ?load:) /
const manifestStart = /^(---|\{\s*"|(apiVersion|kind|metadata):)/
/** What may stand in the first column of a manifest. */
const manifestLine = /^([\s#{}[\]-]|\.\.\.$|["']?[\w./-]+["']?:(\s|$))/

export function parseFence(source: string): ParsedFence {
  const lines = source
    .replace(/^\ufeff/, '')
    .replaceAll('\u00a0', ' ')
    .split(/\r\n?|\n/)
  const attributes: Record<string, string> = {}
  const blocks: (Block & { readonly line: number })[] = []
  const mistakes: Mistake[] = []
  let section: Pick<Block, 'role' | 'label'> | undefined
  /** The index of a section's comment, until a block follows it. */
  let emptySection: number | undefined
  /** The index after the latest section or attribute. */
  let afterDirective = 0
  const report = (index: number, kind: Mistake['kind'], expected = ''): void =>
    void mistakes.push({ line: index + 1, kind, text: lines[index]?.trim() ?? '', expected })
  const readAttribute = (index: number, name: string, value: string): void => {
    const rule = ruleOf(name)
    if (section || blocks.length > 0) return rule && report(index, 'misplaced')
    if (!rule) return report(index, 'unknown', attributeNames.join(', '))
    if (Object.hasOwn(attributes, name)) return report(index, 'repeated')
    if (!rule[1](value)) return report(index, 'invalid', rule[0])
    // Markdown may come from a site's visitors, who must not choose what the frame loads.
    attributes[name] = name === 'src' ? value.slice(value.lastIndexOf('#')) : value
  }

  for (let index = 0; index < lines.length; ) {
    const line = lines[index]?.trimEnd() ?? ''
    if (!/^\s*(#(?! ?load:)|$)/.test(line)) {
      const type = manifestStart.test(line) ? 'yaml' : 'commands'
      const end = type === 'yaml' ? manifestEnd(lines, index) : commandsEnd(lines, index)
      // A comment belongs to the step below it, as its caption.
      const start = Math.max(afterDirective, commentStart(lines, index))
      const text = lines.slice(start, commentStart(lines, end)).join('\n').trimEnd()
      blocks.push({ type, role: 'play', label: '', ...section, text, line: start + 1 })
      emptySection = undefined
      index = end
      continue
    }
    // Sections ignore case, but `# Control: switch off the scheduler` is a caption unless a switch's two commands follow.
    const [isSection, role, isTry, label = '', control] =
      (!/^# ?(Control: s|.ontrol: S)w(?!.*(\n+[^#\n].*){2}\s*(#|$))/.test(lines.slice(index).join('\n')) &&
        sectionLine.exec(line)) ||
      []
    const isCaption = (section || blocks.length > 0) && captionLine.test(line)
    const [, name, value = ''] = (!isCaption && attributeLine.exec(line.replace(/^# ?(loop|paused)$/, '$&: yes'))) || []
    if (isSection) {
      if (emptySection !== undefined) report(emptySection, 'empty')
      section = control
        ? { role: 'control', label: control }
        : { role: isTry ? 'try' : role?.toLowerCase() === 'setup' ? 'setup' : 'play', label }
      emptySection = index
    } else if (name) readAttribute(index, name, value)
    else if (!section && blocks.length === 0 && isCapitalizedAttribute(line)) report(index, 'capitalized')
    index++
    if (isSection || ruleOf(name) || mistakes.at(-1)?.line === index) afterDirective = index
  }
  if (emptySection !== undefined) report(emptySection, 'empty')
  return { attributes, blocks, mistakes }
}

/** `# View: etcd` is meant as an attribute, and `# View: the pods of a node` as a remark. */
function isCapitalizedAttribute(line: string): boolean {
  const [, name = '', value = ''] = attributeLine.exec(line.toLowerCase()) ?? []
  return (
    name !== 'label' &&
    !captionLine.test(line.toLowerCase()) &&
    !value.includes(' ') &&
    Boolean(ruleOf(name)?.[1](value))
  )
}

/** A manifest ends at a section, at a common command, or at any command after a blank line. */
function manifestEnd(lines: readonly string[], start: number): number {
  let isAfterBlank = false
  for (let index = start; index < lines.length; index++) {
    const line = lines[index]?.trimEnd() ?? ''
    const isCommand =
      commandStart.test(line) ||
      (/^\S/.test(line) && prompt.test(line)) ||
      (isAfterBlank && line !== '' && !manifestLine.test(line))
    if (isCommand || sectionLine.test(line)) return index
    if (!line.startsWith('#')) isAfterBlank = line === ''
  }
  return lines.length
}

/** Commands end at a section, an attribute or a manifest, unless that is inside a here-document or pasted output. */
function commandsEnd(written: readonly string[], start: number): number {
  const isTranscript = prompt.test(written[start] ?? '')
  const lines = isTranscript ? withoutContinuationPrompts(written) : written
  let isOutput = false
  for (let index = start; index < lines.length; ) {
    const line = lines[index]?.trimEnd() ?? ''
    const isAttribute = ruleOf(attributeLine.exec(line)?.[1]) && !captionLine.test(line)
    if (sectionLine.test(line) || isAttribute || (!isOutput && manifestStart.test(line))) return index
    const isCommand = !isTranscript || prompt.test(line)
    // Posts show their manifests with `cat`.
    if (isCommand) isOutput = isTranscript && !line.replace(prompt, '').startsWith('cat ')
    else if (line === '') isOutput = false
    index = isCommand ? commandEnd(lines, index) : index + 1
  }
  return lines.length
}

/** The inverse of `parseFence`. */
export function writeFence({ attributes, blocks }: Fence): string {
  const header = Object.entries(attributes).map(([name, value]) => `# ${name}: ${oneLine(value)}\n`)
  const body = blocks.map(({ type, role, label, text }, index) => {
    const previous = blocks[index - 1]
    // Without a comment between them, two blocks of one type would be read as one.
    const isNewSection =
      role !== (previous?.role ?? 'play') || role === 'try' || role === 'control' || type === previous?.type
    return `${isNewSection ? `${`# ${role}: ${oneLine(label)}`.trimEnd()}\n` : ''}${text.trimEnd()}\n`
  })
  return `${header.join('')}${body.join('\n')}`
}

/** The blocks as the widget's address has them, after the `#`. */
export function blocksHash(blocks: ParsedFence['blocks']): string {
  const entries = blocks.flatMap(({ line, role, label, type, text }) => [
    ['line', `${line}`],
    ...(role === 'play' ? [] : [[role, label]]),
    [type, text],
  ])
  return String(new URLSearchParams(entries))
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ').trim()
}
