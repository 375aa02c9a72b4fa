import { call, invalidType, missingMembers } from '../core/system.ts'
import { Dirent, operations, type Path, pathOf, Stats } from '../fs/operations.ts'
import { defer, ReadStream, type StreamOptions, WriteStream } from '../fs/streams.ts'

type Operation = (...args: unknown[]) => unknown

const constants = { F_OK: 0, X_OK: 1, W_OK: 2, R_OK: 4 }
const lacking = 'chown close cp fstat fsync glob link open opendir read statfs truncate utimes write'

function derived(suffix: string, wrap: (run: Operation) => Operation): Record<string, Operation> {
  return Object.fromEntries(Object.entries(operations).map(([name, run]) => [name + suffix, wrap(run as Operation)]))
}

const existsSync = (path: Path): boolean => Boolean(path) && call('fileType', pathOf(path)) !== ''

export default {
  ...missingMembers('fs', `${lacking} ${lacking.replace(/\w+/g, '$&Sync')} unwatchFile watch watchFile`),
  ...derived('Sync', (run) => run),
  ...derived('', (run) => (...args) => {
    const callback = args.pop()
    if (typeof callback !== 'function') throw invalidType('cb', 'function', callback)
    defer(() => run(...args), callback as Operation)
  }),
  promises: {
    ...missingMembers('fs.promises', `${lacking} watch`),
    ...derived(
      '',
      (run) =>
        (...args) =>
          new Promise((resolve) => setImmediate(resolve)).then(() => run(...args)),
    ),
    constants,
  },
  existsSync,
  exists: (path: Path, callback: (exists: boolean) => void): void =>
    void setImmediate(() => callback(existsSync(path))),
  createReadStream: (path: Path, options?: StreamOptions): ReadStream => new ReadStream(path, options),
  createWriteStream: (path: Path, options?: StreamOptions): WriteStream => new WriteStream(path, options),
  ...constants,
  constants,
  Dirent,
  ReadStream,
  Stats,
  WriteStream,
}
