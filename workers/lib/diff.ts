// Unified diffs in the format of GNU `diff -u`.
import { structuredPatch } from 'diff'

/** Bounds the quadratic search. Beyond it the diff is still correct: one hunk that replaces every line. */
const maxEditLength = 5000

/** The hunks without the two file name lines; '' if the texts are equal. */
export function unifiedHunks(before: string, after: string, context = 3): string {
  const patch = structuredPatch('', '', before, after, undefined, undefined, { context, maxEditLength })
  if (!patch) return replaceAllLines(before, after)
  return patch.hunks
    .map(
      ({ oldStart, oldLines, newStart, newLines, lines }) =>
        `@@ -${range(oldStart, oldLines)} +${range(newStart, newLines)} @@\n${lines.join('\n')}\n`,
    )
    .join('')
}

function range(start: number, count: number): string {
  return count === 1 ? `${start}` : `${count === 0 ? start - 1 : start},${count}`
}

function replaceAllLines(before: string, after: string): string {
  const marked = (mark: string, text: string): string[] =>
    (text.match(/[^\n]*\n|[^\n]+$/g) ?? []).map(
      (line) => `${mark}${line}${line.endsWith('\n') ? '' : '\n\\ No newline at end of file\n'}`,
    )
  const [removed, added] = [marked('-', before), marked('+', after)]
  return `@@ -${range(1, removed.length)} +${range(1, added.length)} @@\n${removed.join('')}${added.join('')}`
}
