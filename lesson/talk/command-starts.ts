/** For each line of a script, whether a command starts on it. Here-documents, comments and continuation lines start none. */
export function commandStarts(lines: readonly string[]): boolean[] {
  let delimiter: string | undefined
  return lines.map((line, index) => {
    if (delimiter !== undefined) {
      if (line.trim() === delimiter) delimiter = undefined
      return false
    }
    if (/^\s*(#|$)/.test(line)) return false
    delimiter = /(?<!<)<<-?\s*['"\\]?([\w-]+)/.exec(line)?.[1]
    return !/^([\s})\]]|(do|done|then|elif|else|fi|esac)\b)/.test(line) && !/(\\|\||&&)$/.test(lines[index - 1] ?? '')
  })
}
