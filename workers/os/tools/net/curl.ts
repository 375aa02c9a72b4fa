// curl, for HTTP and HTTPS. It shows no progress meter, and header lines end without a carriage return.

import { byteLength } from '#workers/apimachinery/bytes-in-text.ts'
import { notSupported, notSupportedPlural, parseNotSupported } from '#workers/apimachinery/not-supported.ts'
import { utf8Bytes } from '#workers/apimachinery/utf8.ts'
import { readServerCertificate } from '#workers/lib/x509/server-certificate.ts'
import { keyPairError } from '#workers/lib/x509/verify.ts'
import type { HttpResponse } from '#workers/protocols/http.ts'
import type { Commands } from '../../admin/command.ts'
import { attempt } from '../../fs/errno.ts'
import { viewOf } from '../../net/commands/ip-view.ts'
import { lookUp } from '../../net/name-lookup.ts'
import { proxyError } from '../../net/proxy-variable.ts'
import { parseUrl, redirectTarget, type Url } from '../../net/url.ts'
import { type Context, tool } from '../context.ts'
import { joinPath, parentPath } from '../files/tree-walk.ts'
import { connectTelnet } from './curl-telnet.ts'
import {
  alertPrefix,
  basicAuthorization,
  type Connections,
  headerLines,
  type Outcome,
  parseHeaders,
  remoteName,
  responseHead,
  systemAuthorities,
  type Transfer,
  transfer,
  within,
} from './http-client.ts'
import { showRequestNotice } from './request-notices.ts'
import { startClient } from './start-client.ts'

const version = '8.14.1'

class CurlError extends Error {
  readonly code: number

  constructor(code: number, message: string) {
    super(message)
    this.code = code
  }
}

type Request = Pick<Transfer, 'method' | 'headers' | 'body' | 'authorities' | 'connections'>
/** What -w reports. */
type Progress = { url?: Url; ip?: string; response?: HttpResponse; redirects: number }

function seconds(io: Context, option: string): number {
  const value = Number(io.options.get(option) ?? 0)
  if (!(value >= 0)) throw io.failure(`option --${option}: expected a proper numerical parameter`)
  return value * 1000
}

function encodeComponent(text: string): string {
  const encode = (char: string): string =>
    utf8Bytes(char)
      .map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`)
      .join('')
  return text.replace(/[^\w.~ -]/gu, encode).replaceAll(' ', '+')
}

async function bodyOf(io: Context): Promise<string | undefined> {
  const parts: string[] = []
  for (const [name, value] of io.options.given) {
    const isFile = name === 'T' || (value.startsWith('@') && ['d', 'data-binary', 'json'].includes(name))
    const text = isFile
      ? await io.mustRead(value.replace(/^@/, ''), `Failed to open ${value.replace(/^@/, '')}`)
      : value
    if (name === 'data-urlencode')
      parts.push(text.replace(/^([^=]*=)?(.*)$/s, (_, key = '', content: string) => key + encodeComponent(content)))
    else if (name === 'd') parts.push(isFile ? text.replace(/[\r\n]/g, '') : text)
    else if (['data-raw', 'data-binary', 'json', 'T'].includes(name)) parts.push(text)
  }
  return parts.length > 0 ? parts.join('&') : undefined
}

function requestOf(io: Context, data: string | undefined): Request {
  const { fs, options } = io
  const body = options.has('G') ? undefined : data
  const [certificatePath, authorityPath] = [
    options.get('E'),
    options.get('cacert') ?? io.host.env['CURL_CA_BUNDLE'] ?? io.host.env['SSL_CERT_FILE'],
  ]
  const certificate = certificatePath === undefined ? undefined : fs.tryRead(certificatePath)
  if (certificatePath !== undefined) {
    const keyPath = options.get('key') ?? certificatePath
    if (certificate === undefined)
      throw new CurlError(58, `could not load PEM client certificate from ${certificatePath}, (no such file)`)
    if (keyPairError(certificate, fs.tryRead(keyPath) ?? ''))
      throw new CurlError(58, `unable to set private key file: '${keyPath}' type PEM`)
  }
  const authorities = fs.tryRead(authorityPath ?? systemAuthorities)
  if (authorityPath !== undefined && authorities === undefined && !options.has('k'))
    throw new CurlError(77, `error setting certificate file: ${authorityPath}`)
  const headers = {
    ...(options.has('u') && basicAuthorization(options.get('u') ?? '')),
    ...(options.has('oauth2-bearer') && { authorization: `Bearer ${options.get('oauth2-bearer')}` }),
    'user-agent': options.get('A') ?? `curl/${version}`,
    accept: options.has('json') ? 'application/json' : '*/*',
    ...(options.has('e') && { referer: options.get('e') }),
    ...(options.has('b') && { cookie: options.all('b').join('; ') }),
    ...(body !== undefined &&
      !options.has('T') && {
        'content-type': options.has('json') ? 'application/json' : 'application/x-www-form-urlencoded',
      }),
    ...parseHeaders(options.all('H')),
    ...(certificate !== undefined && { 'x-client-cert': certificate.trim() }),
  }
  return {
    method:
      options.get('X') ?? (options.has('I') ? 'HEAD' : options.has('T') ? 'PUT' : body === undefined ? 'GET' : 'POST'),
    headers: Object.fromEntries(Object.entries(headers).filter((pair): pair is [string, string] => Boolean(pair[1]))),
    body: body ?? '',
    authorities: options.has('k') ? undefined : (authorities ?? ''),
  }
}

function urlOf(text: string, schemes = /^https?$/): Url {
  const url = parseUrl(text)
  if (!url) throw new CurlError(3, 'URL rejected: Malformed input to a URL function')
  if (!schemes.test(url.scheme)) throw new CurlError(1, `Protocol "${url.scheme}" not supported`)
  return url
}

/** `--proto`: `=` allows only that protocol, `-` removes one, and `+` or nothing adds one. */
function allowsProtocol(list: string | undefined, scheme: string): boolean {
  return (list?.split(',') ?? []).reduce((isAllowed, entry) => {
    const isNamed = [scheme, 'all'].includes(entry.replace(/^[-+=]/, ''))
    return isNamed ? !entry.startsWith('-') : isAllowed && !entry.startsWith('=')
  }, true)
}

function connectTarget({ options }: Context, { host, port }: Url): string | undefined {
  const find = (option: string): string[] | undefined =>
    options
      .all(option)
      .map((entry) => entry.split(':'))
      .find(([name, number]) => (name === host || name === '*' || !name) && (!number || Number(number) === port))
  const [, , name, otherPort] = find('connect-to') ?? find('resolve') ?? []
  return name === undefined ? undefined : `${name || host}:${otherPort || port}`
}

/** The source address for --interface, if it is not the route's. Only plain HTTP to the machine itself can have another. */
async function boundAddress({ host, options }: Context, target: string, scheme: string): Promise<string | undefined> {
  const given = options.get('interface')
  if (given === undefined) return undefined
  const name = given.replace(/^(if|host)!/, '')
  const addresses = viewOf(host).links.flatMap((link) =>
    link.cidrs.map((cidr) => cidr.replace(/\/.*/, '')).filter((ip) => link.name === name || ip === name),
  )
  if (addresses.length === 0) throw new CurlError(45, `Couldn't bind to '${given}'`)
  const found = await lookUp(host, target)
  const [ip] = found.found ? found.addresses : []
  if (ip === undefined) return undefined
  const { stack } = host.kernel
  const source = host.address === stack.address || ip.startsWith('127.') ? stack.sourceFor(ip) : host.address
  if (addresses.includes(source)) return undefined
  if (scheme === 'http' && host.address === stack.address && stack.isLocal(ip)) return addresses[0]
  throw new CurlError(45, notSupported(`the route to ${ip} has the source ${source}; another`))
}

const opensslAlerts: Readonly<Record<string, string>> = {
  'bad certificate': 'error:0A000412:SSL routines::ssl/tls alert bad certificate',
  'certificate required': 'error:0A00045C:SSL routines::tlsv13 alert certificate required',
  'expired certificate': 'error:0A000415:SSL routines::ssl/tls alert certificate expired',
  'unknown certificate authority': 'error:0A000418:SSL routines::tlsv1 alert unknown ca',
}

function errorOf(outcome: Exclude<Outcome, { type: 'response' }> | undefined, url: Url, elapsedMs: number): CurlError {
  const after = Math.round(elapsedMs)
  if (outcome?.type === 'unresolved') return new CurlError(6, `Could not resolve host: ${url.host}`)
  if (outcome?.type === 'untrusted')
    return new CurlError(60, `${outcome.problem}\nMore details here: https://curl.se/docs/sslcerts.html`)
  const code = outcome?.error.code ?? 'timeout'
  if (code === 'timeout') return new CurlError(28, `Connection timed out after ${after} milliseconds`)
  const alert = outcome?.error.message.split(alertPrefix)[1]
  if (alert) return new CurlError(56, `OpenSSL SSL_read: ${opensslAlerts[alert] ?? alert}, errno 0`)
  if (code === 'tls') return new CurlError(35, `TLS connect error: ${outcome?.error.message}`)
  if (code === 'reset' || code === 'lost') return new CurlError(56, 'Recv failure: Connection reset by peer')
  return new CurlError(
    code === 'dial-timeout' ? 28 : 7,
    `Failed to connect to ${url.host} port ${url.port} after ${after} ms: Could not connect to server`,
  )
}

function verboseLines({ host, port }: Url, outcome: Outcome | undefined): string[] {
  if (!outcome || outcome.type === 'unresolved') return []
  const lines = [`*   Trying ${outcome.ip}:${port}...`]
  if (outcome.type !== 'response') return lines
  const { request, response } = outcome
  lines.push(`* Connected to ${host} (${outcome.ip}) port ${port}`)
  const found = response.certificate === undefined ? undefined : readServerCertificate(response.certificate)
  if (found) {
    const short = (name: string): string => name.replaceAll(' = ', '=').replaceAll(', ', '; ')
    const problem =
      found.subject === found.issuer ? 'self-signed certificate (18)' : 'unable to get local issuer certificate (20)'
    lines.push('* Server certificate:', `*  subject: ${short(found.subject)}`, `*  start date: ${found.notBefore}`)
    lines.push(`*  expire date: ${found.notAfter}`, `*  issuer: ${short(found.issuer)}`)
    lines.push(
      `*  SSL certificate verify ${request.handshake?.authorities === undefined ? `result: ${problem}, continuing anyway` : 'ok'}.`,
    )
  }
  const { 'x-client-cert': _, ...sent } = request.headers
  lines.push(...[`${request.method} ${request.path} HTTP/1.1`, ...headerLines(sent), ''].map((line) => `> ${line}`))
  return [...lines, ...[...responseHead(response), ''].map((line) => `< ${line}`)]
}

async function fetchOnce(io: Context, first: Url, given: Request, output: string, progress: Progress): Promise<void> {
  const { host, options } = io
  const startedMs = host.clock.nowMs()
  const written = new Set<string>()
  const write = (text: string, path = output): void => {
    const error = attempt(() => {
      if (options.has('create-dirs')) io.fs.mkdir(parentPath(path), { recursive: true })
      io.write(path === '-' ? '/dev/stdout' : path, text, written.has(path))
    })
    if (error) throw new CurlError(23, `Failed to open the file ${path}: ${error.message}`)
    written.add(path)
    io.flush()
  }
  const maxRedirects = io.count('max-redirs', 50)
  let [url, request] = [first, given]
  for (progress.redirects = 0; ; progress.redirects++) {
    progress.url = url
    if (!allowsProtocol(options.get('proto'), url.scheme))
      throw new CurlError(1, `Protocol "${url.scheme}" is disabled`)
    const proxy = proxyError(host, url.href, { noProxy: options.get('noproxy') })
    if (proxy) throw new CurlError(5, proxy)
    const onText = (text: string): void =>
      void attempt(() => (output === '-' ? host.stdio.stdout(text) : io.write(output, text, true)))
    const lookup = { isDone: false }
    const details = {
      ...request,
      url,
      connectTo: connectTarget(io, url),
      timeoutMs: seconds(io, 'connect-timeout'),
      onText,
      onLookedUp: () => {
        lookup.isDone = true
      },
    }
    const source = await boundAddress(io, details.connectTo?.split(':')[0] ?? url.host, url.scheme)
    const outcome = await within(host, seconds(io, 'max-time'), () => transfer(host, { ...details, source }))
    showRequestNotice(io, url, outcome)
    if (options.has('v')) for (const line of verboseLines(url, outcome)) io.err(`${line}\n`)
    const elapsedMs = host.clock.nowMs() - startedMs
    if (!lookup.isDone) throw new CurlError(28, `Resolving timed out after ${Math.round(elapsedMs)} milliseconds`)
    if (outcome?.type !== 'response') throw errorOf(outcome, url, elapsedMs)
    const { response, ip } = outcome
    Object.assign(progress, { response, ip })
    const head = `${responseHead(response).join('\n')}\n\n`
    if (options.has('D')) write(head, options.get('D'))
    if (options.has('i', 'I')) write(head)
    const target = options.has('L') ? redirectTarget(url, response) : undefined
    if (target === undefined) {
      const isError = response.status >= 400
      if (!(isError && options.has('f')) && request.method !== 'HEAD') write(response.body)
      if (isError && options.has('f', 'fail-with-body'))
        throw new CurlError(22, `The requested URL returned error: ${response.status}`)
      if (options.has('v')) io.err(`* Connection #0 to host ${url.host} left intact\n`)
      return
    }
    if (progress.redirects === maxRedirects) throw new CurlError(47, `Maximum (${maxRedirects}) redirects followed`)
    const next = urlOf(target)
    const { authorization: _, host: _host, ...others } = request.headers
    if (next.host !== url.host) request = { ...request, headers: others }
    if (response.status < 307 && request.method === 'POST')
      request = { ...request, method: options.get('X') ?? 'GET', body: '' }
    url = next
  }
}

async function telnet(io: Context, url: Url, output: string): Promise<void> {
  if (output !== '-' && output !== '/dev/null')
    throw new CurlError(1, notSupported('writing a telnet session to a file'))
  const startedMs = io.host.clock.nowMs()
  const outcome = await connectTelnet(io, url, {
    connectMs: seconds(io, 'connect-timeout'),
    totalMs: seconds(io, 'max-time'),
  })
  if (outcome?.type === 'time-out') throw new CurlError(28, 'Time-out')
  if (outcome?.type !== 'closed') throw errorOf(outcome, url, io.host.clock.nowMs() - startedMs)
}

function writeOut(
  io: Context,
  { url, ip = '', response, redirects }: Progress,
  elapsedMs: number,
  error: CurlError | undefined,
): void {
  const status = `${response?.status ?? 0}`.padStart(3, '0')
  const time = (elapsedMs / 1000).toFixed(6)
  const values = new Map<string, string | number>(
    Object.entries({
      ...{
        http_code: status,
        response_code: status,
        content_type: response?.headers['content-type'] ?? '',
        http_version: response ? '1.1' : 0,
      },
      ...{
        size_download: byteLength(response?.body ?? ''),
        time_total: time,
        time_starttransfer: time,
        num_redirects: redirects,
      },
      ...{
        remote_ip: ip,
        remote_port: url?.port ?? '',
        url_effective: url?.href ?? '',
        url: url?.href ?? '',
        scheme: url?.scheme ?? '',
      },
      ...{
        redirect_url: (url && response && redirectTarget(url, response)) ?? '',
        exitcode: error?.code ?? 0,
        errormsg: error?.message ?? '',
      },
    }),
  )
  const expand = (whole: string, kind?: string, name = ''): string => {
    if (kind === undefined) return { '\\n': '\n', '\\t': '\t', '\\r': '\r' }[whole] ?? '%'
    if (kind === 'header') return response?.headers[name.toLowerCase()] ?? ''
    if (!values.has(name)) io.warn(notSupported(`the --write-out variable '${name}'`), 0)
    return `${values.get(name) ?? ''}`
  }
  io.out((io.options.get('w') ?? '').replace(/%(header|)\{([\w-]+)\}|\\[ntr]|%%/g, expand))
}

/** Returns the exit code. */
async function fetchUrl(
  io: Context,
  text: string,
  data: string | undefined,
  destination: readonly [string, string] | undefined,
  connections: Connections | undefined,
): Promise<number> {
  const { options } = io
  const startedMs = io.host.clock.nowMs()
  const progress: Progress = { redirects: 0 }
  let failure: CurlError | undefined
  for (let retries = io.count('retry', 0), delayMs = 1000; ; retries--, delayMs = Math.min(2 * delayMs, 600_000)) {
    try {
      const url = urlOf(
        options.has('G') && data !== undefined ? `${text}${text.includes('?') ? '&' : '?'}${data}` : text,
        /^(https?|telnet)$/,
      )
      const name =
        destination?.[0] === 'O' || (!destination && options.has('remote-name-all'))
          ? remoteName(url) || 'curl_response'
          : (destination?.[1] ?? '-')
      const output = options.has('output-dir') && name !== '-' ? joinPath(options.get('output-dir') ?? '', name) : name
      failure = undefined
      if (url.scheme === 'telnet') await telnet(io, url, output)
      else await fetchOnce(io, url, { ...requestOf(io, data), connections }, output, progress)
    } catch (error) {
      if (!(error instanceof CurlError)) throw error
      failure = error
      if (!options.has('s') || options.has('S') || parseNotSupported(error.message))
        io.warn(`(${error.code}) ${error.message}`, 0)
    }
    const isTransient =
      [408, 429, 500, 502, 503, 504].includes(progress.response?.status ?? 0) ||
      (failure &&
        (failure.code === 28 ||
          options.has('retry-all-errors') ||
          (failure.code === 7 && options.has('retry-connrefused'))))
    if (!isTransient || retries === 0) break
    const waitMs = seconds(io, 'retry-delay') || delayMs
    if (!options.has('s'))
      io.err(`Warning: Transient problem. Will retry in ${waitMs / 1000} seconds. ${retries} retries left.\n`)
    await io.sleep(waitMs)
  }
  writeOut(io, progress, io.host.clock.nowMs() - startedMs, failure)
  io.flush()
  return failure?.code ?? 0
}

const curl = tool(
  {
    usage: 'URL...',
    flags: `s|silent S|show-error f|fail fail-with-body L|location max-redirs= proto= noproxy= k|insecure i|include|show-headers I|head v|verbose o|output= O|remote-name
      remote-name-all output-dir= create-dirs D|dump-header= w|write-out= X|request= H|header= A|user-agent= e|referer= b|cookie= u|user= oauth2-bearer=
      d|data|data-ascii= data-raw= data-binary= data-urlencode= json= G|get T|upload-file= url= max-time|m= connect-timeout= retry= retry-delay=
      retry-connrefused retry-all-errors resolve= connect-to= interface= cacert= E|cert= key=`,
    harmless: `#|progress-bar no-progress-meter N|no-buffer 4|ipv4 g|globoff compressed http1.1 tlsv1.2 tlsv1.3 no-keepalive q|disable`,
    unsupported:
      'F|form= x|proxy= c|cookie-jar= C|continue-at= K|config= unix-socket= 6|ipv6 http2 J|remote-header-name',
    failureCode: 2,
    version: `curl ${version} (x86_64-pc-linux-gnu) libcurl/${version}\nProtocols: http https`,
  },
  async (io) => {
    const urls = [...io.options.all('url'), ...io.operands]
    if (urls.length === 0) throw io.failure("(2) no URL specified\ncurl: try 'curl --help' for more information")
    if (io.options.all('b').some((cookie) => !cookie.includes('=')))
      throw io.failure(notSupportedPlural('cookie files', 'Use -b NAME=VALUE.'))
    const destinations = io.options.given.filter(([name]) => name === 'o' || name === 'O')
    const data = await bodyOf(io)
    await startClient(io.host)
    const connections: Connections = new Map()
    let code = 0
    for (const [at, url] of urls.entries()) code = await fetchUrl(io, url, data, destinations[at], connections)
    return code
  },
)

export const commands: Commands = { curl }
