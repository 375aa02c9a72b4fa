// Collects the simulated internet's requests for real files. The code that advances virtual time stops after any
// instant that queued one.
import type { Downloader, DownloadRequest } from '../../contract/download.ts'
import type { Trace } from '../../simulation/trace.ts'
import type { DownloadGate, InputLog } from './download-gate.ts'

export class DownloadQueue {
  readonly #requests: DownloadRequest[] = []
  readonly #downloader: Downloader
  readonly #log: InputLog
  #gate: DownloadGate | undefined

  /** Create it after a saved run is open: a replay must not download anything. */
  constructor(trace: Trace, downloader: Downloader, log: InputLog) {
    this.#downloader = downloader
    this.#log = log
    trace.subscribe((record) => {
      if (record.type === 'decision' && record.decision === 'download')
        this.#requests.push(record.detail as DownloadRequest)
    })
  }

  get isDue(): boolean {
    return this.#requests.length > 0
  }

  /** Call it between two instants. */
  async drain(): Promise<void> {
    this.#gate ??= new (await import('./download-gate.ts')).DownloadGate(this.#downloader, this.#log)
    for (const request of this.#requests.splice(0)) await this.#gate.handle(request)
  }
}
