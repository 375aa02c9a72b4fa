// Adapts the SDK's `download` option.
import { utf8Bytes } from '../apimachinery/utf8.ts'
import type { Downloader, DownloadFailure, DownloadResult } from '../contract/download.ts'
import type { ClusterOptions } from './api.ts'
import { invalid } from './invalid-argument.ts'

/** Thrown by the CLI's own `download`, so that the command that asked can name the cause. */
export class DownloadFailed extends Error {
  readonly failure: DownloadFailure

  constructor(failure: DownloadFailure) {
    super(`the download failed: ${failure}`)
    this.failure = failure
  }
}

/** `stopped` ends a download that is still pending. `fail` receives a result of the wrong type. */
export function downloaderOf(
  download: NonNullable<ClusterOptions['download']>,
  stopped: Promise<void>,
  fail: (error: unknown) => void,
): Downloader {
  const convert = (content: unknown): DownloadResult => {
    if (typeof content === 'string') return { bytes: Uint8Array.from(utf8Bytes(content)) }
    if (ArrayBuffer.isView(content))
      return { bytes: new Uint8Array(content.buffer, content.byteOffset, content.byteLength) }
    try {
      if (content !== undefined) invalid('the result of download', 'text, bytes or undefined', content)
    } catch (error) {
      fail(error)
    }
    return undefined
  }
  return {
    fetch: async (url) => {
      try {
        return convert(await Promise.race([download(url), stopped]))
      } catch (error) {
        return { failure: error instanceof DownloadFailed ? error.failure : 'failed' }
      }
    },
  }
}
