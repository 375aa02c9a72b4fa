// What Node.js does with an error that nothing catches.
import { absentGlobalOf } from './absent-api.ts'
import { console, inspector } from './console.ts'
import { process } from './process.ts'
import { call } from './system.ts'

export function onUncaught(error: unknown, origin = 'uncaughtException'): void {
  const feature = absentGlobalOf(error)
  if (feature) call('unsupported', feature)
  let [fatal, code] = [error, 1]
  try {
    if (process.emit('uncaughtException', error, origin)) return
  } catch (inHandler) {
    ;[fatal, code] = [inHandler, 7]
  }
  console.error(`${sourceExcerpt(fatal)}${describe(fatal)}\n\nNode.js ${process.version}`)
  process.exit(code)
}

export function onUnhandled(reason: unknown, promise: unknown): void {
  if (!process.emit('unhandledRejection', reason, promise)) onUncaught(reason, 'unhandledRejection')
}

function describe(error: unknown): string {
  if (typeof error === 'string') return error
  const isPlain = error instanceof Error && Object.keys(error).length === 0 && !('cause' in error)
  return (isPlain && error.stack) || inspector().inspect(error)
}

/** The innermost line of the program's own files, with a caret. */
function sourceExcerpt(error: unknown): string {
  const [, file, line, column] =
    /^ {4}at (?:.* \()?(\/.+):(\d+):(\d+)/m.exec(`${(error as Error | undefined)?.stack}`) ?? []
  if (!file || call('fileType', file) !== 'file') return ''
  const text = call('readFile', file).split('\n')[Number(line) - 1] ?? ''
  // The module's wrapper shifts the columns of the first line.
  const caret = line === '1' ? '' : `${text.slice(0, Number(column) - 1).replace(/\S/g, ' ')}^\n`
  return `${file}:${line}\n${text}\n${caret}\n`
}
