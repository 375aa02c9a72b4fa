// The ordinary mistakes that a learner could make in a page's solution.
import type { LessonPage } from '../workers/contract/lesson.ts'
import { mayChange } from './command-effect.ts'

export type DerivedMistake = {
  readonly kind: 'image' | 'name' | 'label' | 'port' | 'twice'
  /** What the learner types. */
  readonly script: string
  /** The editor's file, if the page has one. */
  readonly fileText: string | undefined
}

const verbs = 'run|expose|scale|delete|label|taint|patch|drain|cordon|autoscale|set \\w+|rollout \\w+|create'
/** Each pattern matches the word to get wrong. The first one that matches counts. */
const targets = {
  image: [/(?<=(--image[= ]|\bimage"?: *"?|set image \S+ \S+=)["']?([\w.:-]+\/)*)[a-z][\w-]+(?![\w.:-]*\/)/],
  name: [
    /(?<=kubectl run )[a-z][\w-]+/,
    new RegExp(`(?<=kubectl (${verbs}) (secret \\S+ |(?!secret )[a-z]+[ /]))[a-z][\\w-]+`),
    /(?<=^metadata:\n {2}name: )[a-z][\w-]+/m,
  ],
  label: [
    /(?<=( -l ?| --selector[= ]| --labels[= ]|kubectl label .* )[\w./-]+=)[a-z][\w-]+/,
    /(?<=[sS]elector:\n( +matchLabels:\n)? +[\w./-]+: "?)[a-z][\w-]+/,
  ],
  port: [/(?<=--target-port[= ]|targetPort: )\d+/, /(?<=--port[= ]|\bport"?: *)\d+/],
} as const

export function deriveMistakes({ solution: script, file }: LessonPage): DerivedMistake[] {
  if (script === undefined) return []
  const fileText = file?.solution ?? file?.text
  const mistakes = Object.entries(targets).flatMap(([key, patterns]): DerivedMistake[] => {
    const kind = key as keyof typeof targets
    const inScript = withTypo(script, patterns)
    if (inScript !== undefined) return [{ kind, script: inScript, fileText }]
    const inFile = withTypo(fileText ?? '', patterns)
    return inFile === undefined ? [] : [{ kind, script, fileText: inFile }]
  })
  const repeated = withRepeatedCommand(script)
  return repeated === undefined ? mistakes : [...mistakes, { kind: 'twice', script: repeated, fileText }]
}

function withTypo(text: string, patterns: readonly RegExp[]): string | undefined {
  const pattern = patterns.find((one) => one.test(text))
  return pattern && text.replace(pattern, (word) => (/^\d+$/.test(word) ? `${Number(word) + 1}` : word[0] + word))
}

function withRepeatedCommand(script: string): string | undefined {
  const lines = script.trimEnd().split('\n')
  const index = lines.findIndex(mayChange)
  if (index < 0) return undefined
  // One line of a longer command cannot be repeated by itself.
  const isMultiline = /<<|\\$|\bdo$|\bthen$/m.test(script)
  return (isMultiline ? [...lines, ...lines] : lines.toSpliced(index, 0, lines[index] ?? '')).join('\n')
}
