const unsupported =
  /command not found|not (supported|simulated|available in)|does not (support|simulate)|unknown (flag|shorthand flag|command)|(invalid|unrecognized) option|syntax error( near|: unexpected)|no way to the internet|outside this simulation|ERROR 404|could not resolve host|unable to resolve host|no such host|unable to locate package/i

/** The lines of a script's errors which show that it needs something that Wheelhouse lacks. */
export function unsupportedLines(stderr: string): string[] {
  // Lines that start with + come from `set -x`. A stand-in for an image lets the script go on.
  const lines = stderr
    .split('\n')
    .filter((line) => unsupported.test(line) && !line.startsWith('+') && !/stand-in/i.test(line))
  return [...new Set(lines.map((line) => line.trim().slice(0, 300)))].slice(0, 10)
}
