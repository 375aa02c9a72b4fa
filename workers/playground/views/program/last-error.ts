import type { ProgramError } from '#workers/contract/program-status.ts'

const frame = /^\s+at /
const place = /\/([^/:]+):(\d+)(?::(\d+))?\)?( \{)?$/
const headline = /\b\w{0,40}(Error|Exception)\b(?: \[\w+\])?(:.*|$)/
/** How far a message of several lines may start above its frames. */
const maxMessageLines = 12

/** The last Node.js stack trace in a log that passes through one of `files`, at its innermost line there. */
export function lastError(log: string, files: readonly string[]): ProgramError | undefined {
  const lines = log.split('\n')
  let last: ProgramError | undefined
  let message = ''
  let traceEnd = 0
  const note = (text: string): void => {
    const [, file = '', line, column = 1] = place.exec(text) ?? []
    if (!message || !files.includes(file) || text.includes('/node_modules/')) return
    last = { file, line: Number(line), column: Number(column), message: message.slice(0, 500) }
    message = ''
  }
  for (const [index, line] of lines.entries()) {
    // The frames of a syntax error are the loader's. Its place is above the excerpt: FILE:LINE, the code, carets, a blank line.
    if (/^(file:\/\/)?\/[^:]+:\d+$/.test(line)) {
      message = lines.slice(index + 2, index + 6).find((one) => /^\w*Error\b/.test(one)) ?? lines[index + 3] ?? ''
      note(line)
      traceEnd = message ? index : index + 5
    } else if (frame.test(line)) {
      if (!frame.test(lines[index - 1] ?? '')) {
        const above = lines.slice(Math.max(traceEnd, index - maxMessageLines), index)
        message = above.map((one) => headline.exec(one)?.[0]).findLast(Boolean) ?? above.at(-1) ?? ''
      }
      note(line)
      traceEnd = index + 1
    }
  }
  return last
}
