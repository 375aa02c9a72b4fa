// What curl does: a request, its answer written out. Options are those that people type: -s -S -f -i -I -L -k -v -u -o -X -H -d -m -w,
// --resolve, --cacert, --cert and --key.
import { encodeBase64 } from '../../../apimachinery/base64.ts'
import { askOverHttps } from '../../../client-go/https-text.ts'
import { certificateProblem, readServerCertificate } from '../../../lib/x509/server-certificate.ts'
import type { Http, HttpRequest, HttpResponse } from '../../../protocols/http.ts'
import { nginxStatusText } from '../../../protocols/http-status.ts'
import type { Host } from '../../../simulation/host.ts'
import { NetworkError } from '../../../simulation/network-error.ts'
import { addressIn } from '../../net/hosts-file.ts'
import type { BuiltinContext } from '../builtin.ts'

const withValue = new Set([
  '-o',
  '-X',
  '-H',
  '-d',
  '-m',
  '--request',
  '--header',
  '--data',
  '--data-raw',
  '--output',
  '--max-time',
  '--connect-timeout',
  '-w',
  '--write-out',
  '-u',
  '--user',
  '--cacert',
  '-E',
  '--cert',
  '--key',
  '--resolve',
])

const mostRedirects = 50

type Asked = {
  readonly flags: ReadonlySet<string>
  readonly method: string
  readonly url: string
  readonly body: string
  readonly headers: Readonly<Record<string, string>>
  readonly output: string
  readonly timeoutMs: number
  /** What is written after the answer. */
  readonly format: string
  /** The files of `--cacert` and `--cert`. */
  readonly authority: string
  readonly certificate: string
  /** `name:password`. */
  readonly user: string
  /** Addresses by `name:port`. */
  readonly resolved: ReadonlyMap<string, string>
}

export async function fetchWithCurl(context: BuiltinContext): Promise<number> {
  const asked = read(context.args)
  if (asked.url === '') {
    context.err("curl: try 'curl --help' for more information\n")
    return 2
  }
  const isFollowing = asked.flags.has('L') || asked.flags.has('location')
  let { url, method } = asked
  for (let redirects = 0; ; redirects++) {
    const answer = await ask(context, { ...asked, url, method })
    if (typeof answer === 'number') return answer
    const next = answer.headers['location']
    if (!isFollowing || next === undefined || answer.status < 300 || answer.status > 308)
      return show(context, asked, answer)
    if (redirects === mostRedirects) return failed(context, asked, 47, `Maximum (${mostRedirects}) redirects followed`)
    const [origin = ''] = /^(?:\w+:\/\/)?[^/?#]+/.exec(url) ?? []
    url = next.startsWith('/') ? origin + next : next
    if (answer.status < 307 && method === 'POST') method = 'GET'
  }
}

function failed({ err }: BuiltinContext, { flags }: Asked, code: number, message: string): number {
  if (!flags.has('s') || flags.has('S')) err(`curl: (${code}) ${message}\n`)
  return code
}

/** The answer, or the exit code when there is none. */
async function ask(context: BuiltinContext, asked: Asked): Promise<HttpResponse | number> {
  const { shell } = context
  const fail = (code: number, message: string) => failed(context, asked, code, message)
  const [, scheme = 'http', name = '', port, rest = ''] =
    /^(?:(\w+):\/\/)?([^/:?#]+)(?::(\d+))?(.*)$/.exec(asked.url) ?? []
  const isSecure = scheme === 'https'
  if (scheme !== 'http' && !isSecure) return fail(1, `Protocol "${scheme}" not supported`)
  const usedPort = port ?? (isSecure ? 443 : 80)
  const ip = asked.resolved.get(`${name}:${usedPort}`) ?? addressOf(shell.host, name)
  const path = rest.startsWith('/') ? rest.replace(/#.*$/, '') : `/${rest}`
  const certificate = asked.certificate === '' ? undefined : shell.files.read(asked.certificate)
  if (asked.certificate !== '' && certificate === undefined)
    return fail(58, `could not load PEM client certificate from ${asked.certificate}, (no such file)`)
  const authorities = asked.authority === '' ? '' : shell.files.read(asked.authority)
  if (authorities === undefined)
    return fail(77, `error setting certificate verify locations:  CAfile: ${asked.authority} CApath: /etc/ssl/certs`)
  const headers = {
    host: `${name}${port ? `:${port}` : ''}`,
    ...(asked.user !== '' && { authorization: `Basic ${encodeBase64(asked.user)}` }),
    'user-agent': 'curl/8.5.0',
    accept: '*/*',
    ...asked.headers,
    ...(isSecure && certificate !== undefined && { 'x-client-cert': certificate.trim() }),
  }
  const address = `${ip}:${usedPort}`
  const isCareless = asked.flags.has('k') || asked.flags.has('insecure')
  const handshake = { serverName: name, authorities: isCareless ? undefined : authorities }
  const request = { method: asked.method, path, headers, body: asked.body, ...(isSecure && { handshake }) }
  try {
    const response = isSecure
      ? await askSecurely(context, address, request, asked)
      : await shell.host.network.call<Http>('http', address, request, limitOf(asked))
    if (asked.flags.has('v') || asked.flags.has('verbose')) tellAll(context, ip, `${usedPort}`, request, response)
    if (!isSecure || isCareless) return response
    const nowMs = shell.host.clock.unixMs()
    const shown = response.certificate
    const problem = shown !== undefined && certificateProblem(shown, name, authorities, nowMs)
    if (problem) return fail(60, problem)
    // Who shows no certificate is trusted by whoever has any authority.
    return shown === undefined && authorities === ''
      ? fail(60, 'SSL certificate problem: unable to get local issuer certificate')
      : response
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error
    if (error.code === 'timeout') return fail(28, `Operation timed out after ${asked.timeoutMs} milliseconds`)
    if (error.code === 'reset' && isSecure && !isCareless && authorities === '')
      return fail(60, 'SSL certificate problem: unable to get local issuer certificate')
    if (error.code === 'reset') return fail(56, 'Recv failure: Connection reset by peer')
    return fail(7, `Failed to connect to ${name} port ${usedPort} after 0 ms: Could not connect to server`)
  }
}

function limitOf({ timeoutMs }: Asked): { timeoutMs?: number } {
  return timeoutMs > 0 ? { timeoutMs } : {}
}

/** Who trusts nobody sends nothing: what is asked all the same, for the certificate, is a HEAD without a body. */
function askSecurely({ shell, out }: BuiltinContext, address: string, request: HttpRequest, asked: Asked) {
  if (request.handshake?.authorities !== '') return askOverHttps(shell.host, address, request, out, asked.timeoutMs)
  const probe = { ...request, method: 'HEAD', body: '' }
  return shell.host.network.call<Http>('http', address, probe, limitOf(asked))
}

/** What -v tells of a connection. */
function tellAll(
  { err }: BuiltinContext,
  ip: string,
  port: string,
  { method, path, headers, handshake }: HttpRequest,
  { status, headers: answered, certificate }: HttpResponse,
): void {
  const host = headers['host']?.replace(/:\d+$/, '') ?? ''
  const found = certificate === undefined ? undefined : readServerCertificate(certificate)
  const short = (name: string) => name.replaceAll(' = ', '=').replaceAll(', ', '; ')
  const lines = [`*   Trying ${ip}:${port}...`, `* Connected to ${host} (${ip}) port ${port}`]
  if (found) {
    lines.push('* Server certificate:', `*  subject: ${short(found.subject)}`, `*  start date: ${found.notBefore}`)
    lines.push(`*  expire date: ${found.notAfter}`, `*  issuer: ${short(found.issuer)}`)
    if (handshake?.authorities === undefined)
      lines.push(
        found.subject === found.issuer
          ? '*  SSL certificate verify result: self-signed certificate (18), continuing anyway.'
          : '*  SSL certificate verify result: unable to get local issuer certificate (20), continuing anyway.',
      )
  }
  if (status > 0) {
    const title = (name: string) => name.replace(/(?:^|-)[a-z]/g, (letter) => letter.toUpperCase())
    lines.push(`> ${method} ${path} HTTP/1.1`)
    for (const [name, value] of Object.entries(headers)) lines.push(`> ${title(name)}: ${value}`)
    lines.push('> ', `< HTTP/1.1 ${status} ${nginxStatusText(status)}`)
    for (const [name, value] of Object.entries(answered)) lines.push(`< ${title(name)}: ${value}`)
    lines.push('< ', `* Connection #0 to host ${host} left intact`)
  }
  err(`${lines.join('\n')}\n`)
}

function show(
  { shell, out, err }: BuiltinContext,
  { flags, method, output, format }: Asked,
  response: HttpResponse,
): number {
  if (flags.has('f') && response.status >= 400) {
    err(`curl: (22) The requested URL returned error: ${response.status}\n`)
    return 22
  }
  const head = `HTTP/1.1 ${response.status}\n${Object.entries(response.headers)
    .map(([name, value]) => `${name}: ${value}\n`)
    .join('')}\n`
  const text = `${flags.has('i') || flags.has('I') ? head : ''}${method === 'HEAD' ? '' : response.body}`
  if (output === '') out(text)
  else if (output !== '/dev/null') shell.files.write(output, text, false)
  out(format.replaceAll('%{http_code}', `${response.status}`).replaceAll('\\n', '\n'))
  return 0
}

function read(args: readonly string[]): Asked {
  const flags = new Set<string>()
  const headers: Record<string, string> = {}
  let [method, url, body, output, timeoutMs] = ['', '', '', '', 0]
  let [format, authority, certificate, user] = ['', '', '', '']
  const resolved = new Map<string, string>()
  const rest = [...args]
  while (rest.length > 0) {
    const word = rest.shift() ?? ''
    if (!word.startsWith('-') || word === '-') {
      url = word
      continue
    }
    // Of letters in one word the first with a value takes what follows: `-sLu me:secret`.
    const letters = word.startsWith('--') ? [] : [...word.slice(1)]
    const at = letters.findIndex((letter) => withValue.has(`-${letter}`))
    for (const letter of at < 0 ? letters : letters.slice(0, at)) flags.add(letter)
    const name = letters.length === 0 ? word : `-${letters[at]}`
    if (!withValue.has(name)) {
      if (letters.length === 0) flags.add(word.slice(2))
      continue
    }
    const value = letters.slice(at + 1).join('') || (rest.shift() ?? '')
    if (name === '-X' || name === '--request') method = value
    else if (name === '-o' || name === '--output') output = value
    else if (name === '-w' || name === '--write-out') format = value
    else if (name === '--resolve') resolved.set(value.split(':', 2).join(':'), value.split(':')[2] ?? '')
    else if (name === '--cacert') authority = value
    else if (name === '-u' || name === '--user') user = value
    else if (name === '-E' || name === '--cert') certificate = value
    else if (name === '-m' || name === '--max-time') timeoutMs = Number(value) * 1000
    else if (name === '-d' || name.startsWith('--data')) body += body === '' ? value : `&${value}`
    else if (name === '-H' || name === '--header') {
      const colon = value.indexOf(':')
      headers[value.slice(0, colon).toLowerCase()] = value.slice(colon + 1).trim()
    }
  }
  if (body !== '') headers['content-type'] ??= 'application/x-www-form-urlencoded'
  const isHead = flags.has('I') || flags.has('head')
  return {
    flags,
    headers,
    url,
    body,
    output,
    timeoutMs,
    format,
    authority,
    certificate,
    user,
    resolved,
    method: method || (isHead ? 'HEAD' : body === '' ? 'GET' : 'POST'),
  }
}

export function addressOf(host: Host, name: string): string {
  if (name === 'localhost') return '127.0.0.1'
  return addressIn(host.disk.readText('/etc/hosts') ?? '', name) ?? name
}
