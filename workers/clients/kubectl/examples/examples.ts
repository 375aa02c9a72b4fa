import { exampleText } from './example-text.ts'

export type Example = { readonly description: string; readonly command: string }

/** By the command's path, such as `kubectl create job`. */
export const examples: ReadonlyMap<string, readonly Example[]> = new Map(
  exampleText
    .trim()
    .split('\n\n')
    .map((section) => {
      const [heading = '', ...entries] = section.split('\n# ')
      return [`kubectl ${heading.slice(1, -1)}`, entries.map(parseExample)]
    }),
)

/** A command that only groups others shows the first example of each. */
export function examplesOf(path: string): readonly Example[] {
  return (
    examples.get(path) ?? [...examples].flatMap(([key, list]) => (key.startsWith(`${path} `) ? list.slice(0, 1) : []))
  )
}

function parseExample(entry: string): Example {
  const end = entry.indexOf('\n')
  return { description: entry.slice(0, end), command: entry.slice(end + 1) }
}
