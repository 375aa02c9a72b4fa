import { DownloadError, download } from '#workers/os/net/download.ts'
import type { Host } from '#workers/simulation/host.ts'
import { fail } from '../errors.ts'

const advice =
  "'helm search hub' lists the available charts. To use another one, drop its directory or archive on the page."

export async function fetchUrl(host: Host, url: string): Promise<string> {
  try {
    return await download(host, url)
  } catch (error) {
    if (!(error instanceof DownloadError)) throw error
    const message = error.reason === 'status' ? `failed to fetch ${url} : ${error.message}` : error.message
    const reason = /, and (.*?)\. To bring/.exec(error.notice ?? '')?.[1]
    const notice = /(\/index\.yaml|\.tgz)$/.test(url)
      ? `This is outside the simulation${reason ? `, and ${reason}` : ''}. ${advice}`
      : error.notice
    return fail(error.notice ? `${message}\n${notice}` : message)
  }
}
