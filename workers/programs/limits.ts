// The limits of users' programs. docs/programs.md lists them.

const mebibyte = 2 ** 20

/** The engine burns one unit of fuel for each instruction, and for each loop iteration of a built-in function. */
export const fuelPerCpuMs = 40_000

export const limits = {
  /** For one callback with its microtasks. A callback cannot be paused, so this also bounds how long the worker is blocked. */
  callbackCpuMs: 2500,
  /** With more, some browsers run out of their own stack first, each at another depth. */
  stackBytes: 64 * 1024,
  processBytes: 512 * mebibyte,
  clusterBytes: 1024 * mebibyte,
  /** What all programs of a cluster can use in a burst, and then in each second, before their processors slow down. */
  burstCpuMs: 30_000,
  sustainedCpuMs: 500,
  /** A body, a file's content, or any other argument of a system call. */
  messageBytes: 16 * mebibyte,
  /** How much all programs of a cluster can add to files. */
  fileBytes: 256 * mebibyte,
  /** Timers, listeners and requests in progress, in one process. */
  handles: 10_000,
  /** What a process can print in ten seconds. */
  outputBytes: mebibyte,
  outputWrites: 10_000,
} as const

export function exceedsLimit(subject: string, limit: string): string {
  return `${subject} exceeds the limit of ${limit} in this simulation`
}

export function mebibytes(bytes: number): string {
  return `${bytes / mebibyte} MiB`
}

/** Ends a callback at once. The program cannot catch it, and its memory cannot be used again. */
export class Halt extends Error {
  readonly reason: 'ended' | 'cpu' | 'memory' | 'limit'

  constructor(reason: Halt['reason'], message = '') {
    super(message)
    this.reason = reason
  }
}
