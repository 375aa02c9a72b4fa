// Downloads for the package managers.
import { clientHeader } from '../../protocols/internet.ts'
import type { Host } from '../../simulation/host.ts'
import { DownloadError, download } from '../net/download.ts'

/** `describe` words a failure. Its `reason` ends with a line about the simulation if the URL is outside it. */
export async function fetchFile(host: Host, url: string, describe: (reason: string) => Error): Promise<string> {
  try {
    return await download(host, url, { [clientHeader]: 'package-manager' })
  } catch (error) {
    if (!(error instanceof DownloadError)) throw error
    const name = url.split('/')[2]
    const reasons = {
      lookup: `${error.message.endsWith('no such host') ? 'Could not resolve' : 'Temporary failure resolving'} '${name}'`,
      connection: `Could not connect to ${name}: ${error.message.replace(/.*: /, '')}`,
      status: error.message,
      url: 'Unsupported URL',
    }
    throw describe(reasons[error.reason] + (error.notice ? `\n${error.notice}` : ''))
  }
}
