// Stored buffers are validated like any input.
import { type FileBuffer, fileName, type SavedFiles } from '#src/state/files/file-buffer.ts'

/** Undefined if the value holds no set of buffers, as in what releases before 1.1 wrote. */
export function readBuffers(value: unknown): SavedFiles | undefined {
  const stored = recordOf(value)
  if (!Array.isArray(stored['files'])) return undefined
  const ids = new Set<string>()
  const read = (list: unknown): FileBuffer[] =>
    (Array.isArray(list) ? list : [])
      .flatMap((one) => readBuffer(one) ?? [])
      .filter(({ id }) => !ids.has(id) && ids.add(id))
  const files = read(stored['files'])
  const active = files.find(({ id }) => id === stored['active'])?.id ?? files[0]?.id ?? ''
  return { files, active, closed: read(stored['closed']) }
}

function readBuffer(value: unknown): FileBuffer | undefined {
  const {
    id,
    name,
    text,
    example,
    kept,
    line,
    column,
    original,
    machine,
    base,
    phase,
    replacedOn,
    supplied,
    isViewed,
  } = recordOf(value)
  if (typeof id !== 'string' || !/^[a-z\d][\w-]{0,63}$/i.test(id)) return undefined
  if (typeof name !== 'string' || typeof text !== 'string') return undefined
  return {
    id,
    // The name of a file that exists is kept exactly.
    name: typeof base === 'string' ? name : fileName(name),
    text,
    example: typeof example === 'string' ? example : '',
    kept: kept !== false,
    ...(typeof original === 'string' && { original }),
    ...(typeof machine === 'string' && { machine }),
    ...(typeof base === 'string' && { base }),
    ...((phase === 'new' || phase === 'following' || phase === 'deleted') && { phase }),
    ...(typeof replacedOn === 'number' && { replacedOn }),
    ...(typeof supplied === 'string' && { supplied }),
    ...(isViewed === true && { isViewed }),
    line: position(line),
    column: position(column),
  }
}

function recordOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {}
}

function position(value: unknown): number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value > 0 ? value : 1
}
