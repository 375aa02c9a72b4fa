// .dockerignore. Like moby/patternmatcher: a pattern starts at the root of the context, and the last one that matches decides.
import picomatch from 'picomatch/posix.js'
import { absolutePath } from '#workers/os/fs/path.ts'

/** The function takes a path such as `/src/main.c`. */
export function parseDockerignore(text: string): (path: string) => boolean {
  const rules = text.split(/\r?\n/).flatMap((line) => {
    const pattern = absolutePath('/', line.trim().replace(/^!\s*/, '')).slice(1)
    if (line.startsWith('#') || pattern === '') return []
    const matches = picomatch(pattern.replace(/\*\*(?=[^/*])/g, '**/*'), {
      dot: true,
      nonegate: true,
      noextglob: true,
      nobrace: true,
    })
    return [{ isException: line.trim().startsWith('!'), matches }]
  })
  return (path) => {
    const parts = path.split('/').slice(1)
    const ancestors = parts.map((_, at) => parts.slice(0, at + 1).join('/'))
    return rules.findLast(({ matches }) => ancestors.some((one) => matches(one)))?.isException === false
  }
}
