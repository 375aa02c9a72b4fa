// The functions of the host, in the order of workers/programs/engine/turn.ts. Arbitrary text crosses as JSON.

declare const hostFunctions: readonly [
  call: (request: string) => string,
  toBytes: (json: string) => ArrayBuffer,
  toText: (bytes: ArrayBufferLike) => string,
  evaluate: (json: string, file: string, type: string) => unknown,
  compileUnit: (
    name: string,
  ) => ((module: object, exports: unknown, require: (name: string) => unknown) => void) | undefined,
  runJobs: () => void,
]

const { parse, stringify } = JSON
const [nativeCall, nativeBytes, nativeText, nativeEvaluate] = hostFunctions
export const [, , , , compileUnit, runJobs] = hostFunctions

export function callHost(request: readonly unknown[]): unknown {
  return parse(nativeCall(stringify(request)))
}

/** In the host's text, a byte that is not UTF-8 is a lone surrogate. */
export function toBytes(text: string): ArrayBuffer {
  return nativeBytes(stringify(text))
}

export function toText(data: string | ArrayBufferView): string {
  if (typeof data === 'string') return data.toWellFormed()
  return parse(nativeText(data.buffer.slice(data.byteOffset, data.byteOffset + data.byteLength)))
}

/** A module gives its namespace, or a promise of it. */
export function evaluate(code: string, file: string, type: 'script' | 'module' = 'script'): unknown {
  return nativeEvaluate(stringify(code), file, type)
}
