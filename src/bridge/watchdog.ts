// Detects a worker that has stopped responding. It counts checks instead of time, so that a sleeping computer or a busy
// main thread is not mistaken for a hang.

const checkEveryMs = 380

/**
 * Checks in a row that may find a ping unanswered. Booting: 30 s, because thousands of machines power on in one instant.
 * Replaying: 8 s, so that a slow instant that caused a restart can finish the second time. Live: under 2 s.
 * A large cluster: 30 s at any stage, because a checkpoint or a garbage collection takes seconds. So does parsing a large file.
 * While a user's program runs: 30 s too, because a callback takes seconds on a slow phone. Once one has run: 8 s at least,
 * for loading the engine and collecting its memory.
 */
const maxMissedChecks = { booting: 80, replaying: 20, live: 4, large: 80 }

const largeFileLength = 100_000
/** A file can be read again at any time, so this lasts for as long as the page does. */
let hasLargeFile = false

/** Notes the size of a text or file that the worker is given. */
export function noteFileLength(length: number): void {
  hasLargeFile ||= length >= largeFileLength
}

export type WorkerStage = keyof typeof maxMissedChecks

export type Watchdog = {
  /** Records a sign of life. */
  readonly feed: (stage: WorkerStage) => void
  /** Records that a user's program has started or stopped running. */
  readonly noteProgram: (isRunning: boolean) => void
  readonly stop: () => void
}

export function startWatchdog(ping: () => Promise<void>, onHang: () => void): Watchdog {
  let stage: WorkerStage = 'booting'
  let programStage: WorkerStage = 'live'
  let missed = 0
  const timer = setInterval(() => {
    if (document.hidden) return
    if (missed >= Math.max(maxMissedChecks[hasLargeFile ? 'large' : stage], maxMissedChecks[programStage])) onHang()
    else if (missed++ === 0)
      ping().then(
        () => {
          missed = 0
        },
        () => undefined,
      )
  }, checkEveryMs)
  return {
    feed: (next) => {
      stage = next
      missed = 0
    },
    noteProgram: (isRunning) => {
      programStage = isRunning ? 'large' : 'replaying'
      missed = 0
    },
    stop: () => clearInterval(timer),
  }
}
