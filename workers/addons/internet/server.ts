// Responds to DNS queries and HTTP requests from the catalog.
import { sha512 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { byteLength } from '../../apimachinery/bytes-in-text.ts'
import { utf8Bytes } from '../../apimachinery/utf8.ts'
import { sha256 } from '../../lib/hash.ts'
import type { Dns } from '../../protocols/dns.ts'
import type { Http, HttpRequest, HttpResponse } from '../../protocols/http.ts'
import { statusText } from '../../protocols/http-status.ts'
import { failureHeader, noticeHeader, outsideNotice, savedCopyHeader } from '../../protocols/internet.ts'
import { indexHost, registryAddress, webAddress } from '../../protocols/internet-addresses.ts'
import type { Host, ServerExchange } from '../../simulation/host.ts'
import { catalog } from './catalog.ts'
import { hostPattern, matchDownload } from './download.ts'
import { marked } from './marker.ts'
import { findRealFile, type RealFile } from './real-downloads.ts'

/** The only catalog entries that a real file replaces. */
const documentationExample =
  /^((k8s|kubernetes)\.io|raw\.githubusercontent\.com\/kubernetes\/website\/.*)\/examples\/.*[^/]$/
const registryHosts = /^(registry\.k8s\.io|(k8s\.)?gcr\.io|(registry-1\.|index\.)?docker\.io|quay\.io|ghcr\.io)$/
/** GitHub serves these through a redirect. Unlike there, one host has the content of all, under the same path. */
const redirected = /^github\.com\/[^/]+\/[^/]+\/(releases\/(latest\/)?download|raw|archive)\//
const assetHost = 'release-assets.githubusercontent.com'
const siteHosts = catalog.map(hostPattern)
const responseMs = 40

/** nip.io and sslip.io answer with the address in the name: `app.10.0.0.1.nip.io`, `app-10-0-0-1.nip.io` or `app-0a000001.nip.io`. */
function embeddedAddress(name: string): string | undefined {
  const [, labels = ''] = /^(.+)\.(?:nip|sslip)\.io$/.exec(name) ?? []
  const [, decimal] = /^(?:.*[.-])?(\d{1,3}([.-])\d{1,3}\2\d{1,3}\2\d{1,3})(?:[.-]|$)/.exec(labels) ?? []
  const [, hex] = /(?:^|[.-])([\da-f]{8})$/.exec(labels) ?? []
  const octets = decimal?.split(/[.-]/).map(Number) ?? hex?.match(/../g)?.map((pair) => Number.parseInt(pair, 16))
  return octets?.every((octet) => octet < 256) ? octets.join('.') : undefined
}

function addressOf(name: string): string | undefined {
  if (registryHosts.test(name)) return registryAddress
  return name === indexHost || name === assetHost || siteHosts.some((pattern) => pattern.test(name))
    ? webAddress
    : undefined
}

export function serveQuery(exchange: ServerExchange<Dns>): void {
  const { question, type } = exchange.request
  const name = question.toLowerCase().replace(/\.$/, '')
  const address = embeddedAddress(name) ?? addressOf(name)
  if (address === undefined) return exchange.respond({ rcode: 'NXDOMAIN', answers: [] })
  exchange.respond({ rcode: 'NOERROR', answers: type === 'A' ? [{ type, name, address, ttlSeconds: 300 }] : [] })
}

export async function serveRequest(host: Host, exchange: ServerExchange<Http>): Promise<void> {
  const { path, headers } = exchange.request
  const [file = '', query = ''] = path.split('?')
  const name = (headers['host'] ?? '').toLowerCase().replace(/:\d+$/, '')
  const url = (name === assetHost ? 'github.com' : name) + file.replace(/%3A/gi, ':').replace(/\/{2,}/g, '/')
  // An entry may load more code.
  const simulated = await host.load(async () =>
    name === indexHost ? index() : ((await simulatedFile(url, query)) ?? (await checksum(url))),
  )
  const real =
    simulated === undefined || documentationExample.test(url)
      ? await findRealFile(host, exchange, simulated !== undefined)
      : {}
  const response =
    simulated !== undefined && name !== assetHost && redirected.test(url)
      ? { status: 302, headers: { location: `https://${assetHost}${path}`, 'content-length': '0' }, body: '' }
      : respond(exchange.request, name + file, { ...real, body: real.body ?? simulated })
  host.clock.after(responseMs, () => exchange.respond(response))
}

function respond(
  { method, handshake }: HttpRequest,
  url: string,
  { body, reason, advice, failure, savedCopy }: RealFile,
): HttpResponse {
  if (body === undefined) {
    const notice = outsideNotice(`${handshake ? 'https' : 'http'}://${url}`, reason, advice)
    const status = typeof failure === 'number' ? failure : 404
    const cause = failure && { [failureHeader]: typeof failure === 'number' ? 'status' : failure }
    return {
      status,
      headers: { 'content-type': 'text/plain', [noticeHeader]: notice, ...cause },
      body: `${status}: ${statusText(status)}\n`,
    }
  }
  if (method !== 'GET' && method !== 'HEAD') return { status: 405, headers: { allow: 'GET, HEAD' }, body: '' }
  return {
    status: 200,
    headers: {
      'content-type': contentType(body),
      'content-length': `${byteLength(body)}`,
      server: 'wheelhouse',
      ...(savedCopy && { [savedCopyHeader]: savedCopy }),
    },
    body: method === 'HEAD' ? '' : body,
  }
}

/** The content at a URL without scheme and query. */
export async function simulatedFile(url: string, query = ''): Promise<string | undefined> {
  for (const entry of catalog) {
    const parameters = matchDownload(entry, url)
    const body = parameters && (await entry.body(parameters, query))
    if (body !== undefined) return marked(url, body)
  }
  return undefined
}

/** Every file has a `.sha256` and a `.sha512` with its bare hash, and a `.sha256sum` and a `.sha512sum` that also name it. */
async function checksum(url: string): Promise<string | undefined> {
  const [, file = '', name, bits, sum] = /^(.*\/([^/]+))\.sha(256|512)(sum)?$/.exec(url) ?? []
  const body = bits && (await simulatedFile(file))
  if (!body) return undefined
  const bytes = Uint8Array.from(utf8Bytes(body))
  const hash = bits === '256' ? sha256(bytes) : bytesToHex(sha512(bytes))
  return sum ? `${hash}  ${name}\n` : hash
}

function contentType(body: string): string {
  if (body.startsWith('<!doctype html>')) return 'text/html'
  return ['\x1f', '\x7f', '!<arch>'].some((magic) => body.startsWith(magic)) ? 'application/octet-stream' : 'text/plain'
}

function index(): string {
  const lines = catalog
    // A repository's other URLs follow from these.
    .filter(({ url }) => !/^github\.com\/.*\/(raw|archive)\/\(refs/.test(url))
    .map(({ url }) => url.replace('(refs/heads/|refs/tags/|)', '').replace('(.git|)/git-upload-pack', '.git'))
  return `The URLs in this simulation. {…} stands for any value and (a|b) for either.\n\n${[...new Set(lines)].sort().join('\n')}\n`
}
