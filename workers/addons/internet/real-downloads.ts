// Serves real files. The server never waits for the outside: it records a `download` decision, and looks at its disk a moment
// later. Meanwhile the host may have recorded an input that puts the file there, and a replay does the same at the same time.
import { maxDownloadBytes, publicHostOf, sourceUrlOf } from '../../../download/url-policy.ts'
import { downloadPath } from '../../lib/download-path.ts'
import type { Http, HttpRequest } from '../../protocols/http.ts'
import { clientHeader } from '../../protocols/internet.ts'
import type { Host, ServerExchange } from '../../simulation/host.ts'

/** `reason` completes "URL is outside this simulation, and …". */
export type RealFile = { readonly body?: string | undefined; readonly reason?: string | undefined }

/** Also how much earlier than recorded a request may arrive when another release replays it. */
const downloadMs = 500
/** Real programs and packages cannot run here, and git's protocol is our own. */
const alwaysSimulated =
  /^https:\/\/((cdn\.)?dl|pkgs)\.k8s\.io\/|\.(deb|rpm|apk|exe)$|linux[-_/](amd64|x86_64|arm64)|\/git-upload-pack/i

const reasons: Readonly<Record<string, string>> = {
  blocked: 'the real site cannot be reached or does not let other pages read it (CORS)',
  offline: 'this computer is offline',
  timeout: 'the real download timed out',
  'too-large': `the real file exceeds the limit of ${maxDownloadBytes / 1e6} MB, or this run is full`,
  redirect: 'the real site redirects to another URL, which was not allowed',
  private: 'it leads to a local or private address',
  failed: 'the real download failed',
  limit: 'this run has reached its limit of real downloads or of questions about them',
}

export async function findRealFile(
  host: Host,
  exchange: ServerExchange<Http>,
  hasEquivalent: boolean,
): Promise<RealFile> {
  const { request, peer } = exchange
  const { method, path, headers, handshake } = request
  const requestedUrl = `${handshake ? 'https' : 'http'}://${(headers['host'] ?? '').toLowerCase()}${path}`
  const url = sourceUrlOf(requestedUrl)
  if (headers[clientHeader] === 'package-manager' || alwaysSimulated.test(url)) return {}
  const reason = rejectionOf(request, url)
  if (reason) return { reason }
  const file = downloadPath(url)
  if (!host.fs.access(file) && method === 'GET') {
    const isFromContainer = headers[clientHeader] === 'container'
    const { machine, program } = peer
    host.trace.decision('download', undefined, { url, requestedUrl, machine, program, isFromContainer, hasEquivalent })
    await host.clock.sleep(hasEquivalent ? 1 : downloadMs)
  }
  const failure = host.fs.tryRead(`${file}.failure`)
  if (failure === undefined) return { body: host.fs.tryRead(file) }
  host.fs.unlink(`${file}.failure`)
  return { body: host.fs.tryRead(file), reason: reasons[failure] ?? `the real site responded with ${failure}` }
}

function rejectionOf({ method, headers }: HttpRequest, url: string): string | undefined {
  if (method !== 'GET' && method !== 'HEAD') return 'only GET requests can reach real sites'
  if (['authorization', 'cookie', 'x-client-cert'].some((name) => name in headers))
    return 'requests with credentials never reach real sites'
  return publicHostOf(url) ? undefined : 'only public HTTPS URLs can be downloaded'
}
