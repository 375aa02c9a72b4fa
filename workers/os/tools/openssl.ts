// openssl, as far as somebody needs it who asks the cluster for a certificate: keys, requests, and what is in certificates.
// Like OpenSSL 3.0.

import { fromUtf8 } from '../../apimachinery/utf8.ts'
import { apr1 } from '../../lib/apr1.ts'
import { readCertificate, readCertificateRequest } from '../../lib/x509/certificate.ts'
import { toPem } from '../../lib/x509/der.ts'
import { makeCertificate } from '../../lib/x509/issue.ts'
import {
  type AlternativeName,
  drawn,
  makePrivateKey,
  makeRequest,
  modulusOf,
  type NamePart,
} from '../../lib/x509/keys.ts'
import { oidOf, type Parsed, parse } from '../../lib/x509/parse.ts'
import { keyPairError, verifyError } from '../../lib/x509/verify.ts'
import { writtenOut } from '../../lib/x509/written-out.ts'
import { saltOf } from './htpasswd.ts'
import { hexOf, wholeText } from './openssl-text.ts'
import { allText, guarded, type Tool, type ToolIo, ToolProblem } from './tool.ts'

const version = 'OpenSSL 3.0.17 1 Jul 2025 (Library: OpenSSL 3.0.17 1 Jul 2025)'
const standard = 'genpkey genrsa passwd rand req rsa verify version x509'

type Run = (io: ToolIo, words: Words) => Promise<number>
type Words = { readonly options: ReadonlyMap<string, string>; readonly rest: readonly string[] }

/** Options of each command that take a value, and those that stand alone. */
const commands: Readonly<Record<string, { readonly values: string; readonly flags: string; readonly run: Run }>> = {
  genpkey: { values: 'algorithm out pkeyopt', flags: '', run: generate },
  genrsa: { values: 'out', flags: 'traditional verbose F4', run: generate },
  passwd: { values: 'salt', flags: 'apr1 1 5 6 stdin', run: password },
  rand: { values: 'out', flags: 'hex base64', run: random },
  req: {
    values: 'key keyout newkey in out subj addext inform outform days',
    flags: 'new x509 noout text subject verify nodes noenc sha256 batch utf8 pubkey',
    run: request,
  },
  rsa: { values: 'in out', flags: 'check noout', run: rsa },
  verify: { values: 'CAfile', flags: '', run: verify },
  version: { values: '', flags: 'a', run: async (io) => say(io, version) },
  x509: {
    values: 'in out inform outform checkend nameopt CA CAkey days',
    flags: 'noout text subject issuer dates startdate enddate serial fingerprint sha256 sha1 req CAcreateserial',
    run: certificate,
  },
}

export const openssl: Tool = guarded('openssl', async (io) => {
  const [name = '', ...args] = io.args
  if (name === '' || name === 'help') return say(io, `Standard commands\n${standard}`)
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined
  if (!command) {
    io.err(`Invalid command '${name}'; type "help" for a list.\n`)
    return 1
  }
  try {
    return await command.run(io, wordsOf(name, args, command.values.split(' '), command.flags.split(' ')))
  } catch (error) {
    if (!(error instanceof ToolProblem)) throw error
    io.err(`${error.message}\n`)
    return error.code
  }
})

function wordsOf(command: string, args: readonly string[], values: readonly string[], flags: readonly string[]): Words {
  const options = new Map<string, string>()
  const rest: string[] = []
  for (let i = 0; i < args.length; i++) {
    const word = args[i] ?? ''
    const name = word.replace(/^--?/, '')
    if (!/^-./.test(word)) rest.push(word)
    else if (values.includes(name)) {
      const value = args[++i]
      if (value === undefined) throw new ToolProblem(`${command}: Option -${name} needs a value`)
      options.set(name, value)
    } else if (flags.includes(name)) options.set(name, '')
    else throw new ToolProblem(`${command}: Unknown option: ${word}\n${command}: Use -help for summary.`)
  }
  return { options, rest }
}

function say({ out }: ToolIo, text: string): number {
  out(`${text}\n`)
  return 0
}

/** Writes where `-out` says, or shows it. */
function put(io: ToolIo, path: string | undefined, text: string): number {
  if (path === undefined) io.out(text)
  else {
    const reason = io.writeFile(path, text)
    if (reason) throw new ToolProblem(`Can't open "${path}" for writing, ${reason}`)
  }
  return 0
}

async function textIn(io: ToolIo, path: string | undefined, what: string): Promise<string> {
  if (path === undefined) return allText(io, 'openssl', [])
  const text = io.readFile(path)
  if (text === undefined) throw new ToolProblem(`Could not open file or uri for loading ${what} from ${path}`)
  return text
}

async function generate(io: ToolIo, { options, rest }: Words): Promise<number> {
  const asked = /rsa_keygen_bits:(\d+)/.exec(options.get('pkeyopt') ?? '')?.[1]
  const bits = Number(asked ?? rest[0] ?? 2048)
  const algorithm = options.get('algorithm') ?? 'RSA'
  if (algorithm.toUpperCase() !== 'RSA') throw new ToolProblem(`genpkey: only RSA keys are simulated here`)
  return put(io, options.get('out'), newKey(io, bits))
}

function newKey(io: ToolIo, bits: number): string {
  if (!Number.isInteger(bits) || bits < 512 || bits > 16_384 || bits % 16 !== 0)
    throw new ToolProblem(`genrsa: Error generating RSA key: key size too small or no number of bits`)
  return toPem(makePrivateKey(bits, `${io.nowMs} ${io.args.join(' ')}`), 'PRIVATE KEY')
}

async function password(io: ToolIo, { options, rest }: Words): Promise<number> {
  if (!options.has('apr1')) throw new ToolProblem('passwd: only -apr1 is simulated here')
  const words = rest.length > 0 ? rest : (await allText(io, 'openssl', [])).split('\n').slice(0, 1)
  return say(io, words.map((word) => apr1(word, options.get('salt') ?? saltOf(`${io.nowMs} passwd`))).join('\n'))
}

async function random(io: ToolIo, { options, rest }: Words): Promise<number> {
  const count = Number(rest[0])
  if (!Number.isInteger(count) || count < 1 || count > 100_000) throw new ToolProblem('rand: Use -help for summary.')
  const bytes = drawn(`${io.nowMs} rand`, count)
  const inBase64 = () => toPem(bytes, 'X').split('\n').slice(1, -2).join('\n')
  const text = options.has('hex')
    ? `${hexOf(bytes, '')}\n`
    : options.has('base64')
      ? `${inBase64()}\n`
      : fromUtf8(bytes)
  return put(io, options.get('out'), text)
}

async function request(io: ToolIo, { options }: Words): Promise<number> {
  if (options.has('new') || options.has('newkey') || options.has('x509')) return newRequest(io, options)
  const pem = await textIn(io, options.get('in'), 'certificate request')
  const parsed = parse(pem, 'CERTIFICATE REQUEST')
  if (!parsed) throw new ToolProblem('Unable to load X509 request')
  if (options.has('verify')) io.err('Certificate request self-signature verify OK\n')
  return show(io, options, parsed, pem, 'CERTIFICATE REQUEST')
}

async function newRequest(io: ToolIo, options: ReadonlyMap<string, string>): Promise<number> {
  let key: string
  if (options.has('newkey')) {
    key = newKey(io, Number(/^rsa:(\d+)$/.exec(options.get('newkey') ?? '')?.[1] ?? 2048))
    io.err('-----\n')
    put(io, options.get('keyout') ?? 'privkey.pem', key)
  } else key = await textIn(io, options.get('key'), 'private key')
  const modulus = modulusOf(key)
  if (!modulus) throw new ToolProblem(`Could not read private key from ${options.get('key') ?? 'stdin'}`)
  const subject = options.get('subj')
  if (subject === undefined) throw new ToolProblem('req: no questions are asked here: say who it is for with -subj')
  const made = makeRequest(modulus, subjectOf(io, subject), alternativeNames(options.get('addext') ?? ''))
  const pem = toPem(made, 'CERTIFICATE REQUEST')
  return put(io, options.get('out'), options.has('x509') ? selfSigned(io, pem, options.get('days') ?? '30') : pem)
}

function selfSigned(io: ToolIo, pem: string, days: string): string {
  const request = readCertificateRequest(pem)
  if (!request || !(Number(days) > 0)) throw new ToolProblem(`req: Non-positive number "${days}" for -days`)
  return makeCertificate(request, {
    serial: [...drawn(`serial of ${pem}`, 19)],
    notBeforeMs: io.nowMs,
    notAfterMs: io.nowMs + Number(days) * 86_400_000,
    usages: [],
    isCa: true,
  })
}

/** `/CN=jane/O=dev`; a slash in a value stands behind a backslash. */
function subjectOf(io: ToolIo, text: string): NamePart[] {
  if (!text.startsWith('/'))
    throw new ToolProblem(
      `name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be escaped by \\. This name is not in that format: '${text}'`,
    )
  const parts = text.slice(1).match(/(?:\\.|[^/\\])+/g) ?? []
  return parts.flatMap((part) => {
    const equals = part.indexOf('=')
    const [name, value] = [part.slice(0, Math.max(0, equals)), part.slice(equals + 1).replace(/\\(.)/g, '$1')]
    const id = oidOf(name)
    if (equals > 0 && id !== undefined && value !== '') return [{ oid: id, value }]
    const why =
      id === undefined
        ? `Skipping unknown subject name attribute "${name}"`
        : `No value provided for subject name attribute "${name}", skipped`
    io.err(`req: ${why}\n`)
    return []
  })
}

/** `subjectAltName = DNS:a.example.com, IP:10.0.0.1`. */
function alternativeNames(text: string): AlternativeName[] {
  if (text === '') return []
  const list = /^\s*subjectAltName\s*=(.*)$/.exec(text)?.[1]
  if (list === undefined) throw new ToolProblem('req: only subjectAltName can be added here')
  return list.split(',').map((one) => {
    const [, type, value = ''] = /^\s*(DNS|IP):(\S+)\s*$/.exec(one) ?? []
    const isAddress = /^\d{1,3}(\.\d{1,3}){3}$/.test(value)
    if (type === 'DNS' || (type === 'IP' && isAddress)) return { type, value }
    throw new ToolProblem(`Error adding request extensions from section default: ${one.trim()}`)
  })
}

async function certificate(io: ToolIo, { options }: Words): Promise<number> {
  if (options.has('req') || options.has('CA')) return sign(io, options)
  const text = await textIn(io, options.get('in'), 'certificate')
  const pem = writtenOut(text) ?? text
  const parsed = parse(pem, 'CERTIFICATE')
  if (!parsed)
    throw new ToolProblem(
      `Could not read certificate from ${options.get('in') ?? '<stdin>'}\nUnable to load certificate`,
    )
  const ahead = options.get('checkend')
  if (ahead !== undefined) {
    const expires = parsed.notAfterMs <= io.nowMs + Number(ahead) * 1000
    io.out(expires ? 'Certificate will expire\n' : 'Certificate will not expire\n')
    return expires ? 1 : 0
  }
  return show(io, options, parsed, pem, 'CERTIFICATE')
}

function show(io: ToolIo, options: ReadonlyMap<string, string>, parsed: Parsed, pem: string, kind: string): number {
  const lines: Readonly<Record<string, () => string>> = {
    text: () => wholeText(parsed),
    serial: () =>
      `serial=${hexOf(parsed.serial, '')
        .replace(/^00(?=..)/, '')
        .toUpperCase()}\n`,
    subject: () => `subject=${parsed.subject}\n`,
    issuer: () => `issuer=${parsed.issuer}\n`,
    dates: () => `notBefore=${parsed.notBefore}\nnotAfter=${parsed.notAfter}\n`,
    startdate: () => `notBefore=${parsed.notBefore}\n`,
    enddate: () => `notAfter=${parsed.notAfter}\n`,
  }
  let text = ''
  // In the order in which they were asked for, but the whole text first.
  if (options.has('text')) text += lines['text']?.() ?? ''
  for (const option of options.keys()) if (option !== 'text') text += lines[option]?.() ?? ''
  const body = new RegExp(`-----BEGIN ${kind}-----[\\s\\S]*?-----END ${kind}-----`).exec(pem)?.[0]
  if (!options.has('noout') && body !== undefined) text += `${body}\n`
  return put(io, options.get('out'), text)
}

async function rsa(io: ToolIo, { options }: Words): Promise<number> {
  const pem = await textIn(io, options.get('in'), 'private key')
  if (!modulusOf(pem)) throw new ToolProblem(`Could not read private key from ${options.get('in') ?? '<stdin>'}`)
  if (options.has('check')) io.out('RSA key ok\n')
  if (options.has('noout')) return 0
  io.err('writing RSA key\n')
  return put(io, options.get('out'), pem)
}

async function sign(io: ToolIo, options: Words['options']): Promise<number> {
  const caPath = options.get('CA')
  if (!options.has('req') || caPath === undefined) throw new ToolProblem('x509: signing needs both -req and -CA here')
  const pem = await textIn(io, options.get('in'), 'certificate request')
  const request = readCertificateRequest(pem)
  if (!request) throw new ToolProblem('Unable to load certificate request input')
  const ca = await textIn(io, caPath, 'CA certificate')
  if (keyPairError(ca, await textIn(io, options.get('CAkey') ?? caPath, 'CA private key')))
    throw new ToolProblem('CA certificate and CA private key do not match')
  const days = options.get('days') ?? '30'
  if (!/^(-1|\d{1,6})$/.test(days)) throw new ToolProblem(`x509: Can't parse "${days}" as a number`)
  io.err(`Certificate request self-signature ok\nsubject=${parse(pem, 'CERTIFICATE REQUEST')?.subject}\n`)
  const validity = { notBeforeMs: io.nowMs, notAfterMs: io.nowMs + Number(days) * 86_400_000 }
  const issue = { ...validity, serial: [...drawn(`${io.nowMs} ${pem}`, 19)], usages: [], signer: readCertificate(ca) }
  // OpenSSL does not copy a request's extensions.
  return put(io, options.get('out'), makeCertificate({ ...request, alternativeNames: [] }, issue))
}

async function verify(io: ToolIo, { options, rest }: Words): Promise<number> {
  const authorities = options.has('CAfile') ? await textIn(io, options.get('CAfile'), 'trusted certificates') : ''
  let status = 0
  for (const path of rest) {
    const error = verifyError(await textIn(io, path, 'certificate file'), authorities, io.nowMs)
    if (error === undefined) io.out(`${path}: OK\n`)
    else {
      const [code, reason] = error.includes(' is after ')
        ? [10, 'certificate has expired']
        : error.includes(' is before ')
          ? [9, 'certificate is not yet valid']
          : [20, 'unable to get local issuer certificate']
      io.err(`error ${code} at 0 depth lookup: ${reason}\nerror ${path}: verification failed\n`)
      status = 2
    }
  }
  return status
}
