import picomatch from 'picomatch/posix.js'

/** `*` stays within one path segment and `**` crosses them, also inside a segment as in `files/**.json`. */
export function globMatcher(pattern: string): (path: string) => boolean {
  if (pattern === '') return () => false
  const expanded = pattern.replace(/(?<=^|\/)\*\*(?=[^/])/g, '**/*')
  return picomatch(expanded, { dot: true, nonegate: true, noextglob: true })
}
