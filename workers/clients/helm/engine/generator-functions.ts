// Sprig's functions that depend on the clock or on randomness: dates, random strings, keys and certificates.

import { bytesToBase64, decodeBase64 } from '#workers/apimachinery/base64.ts'
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { bcrypt } from '#workers/lib/bcrypt.ts'
import { parseDuration } from '#workers/lib/flags/pflag.ts'
import type { TemplateFunction, TemplateFunctions } from '#workers/lib/go-template/builtins.ts'
import { goText } from '#workers/lib/go-template/text.ts'
import { numberOf, withGoType } from '#workers/lib/go-template/values.ts'
import { readCertificate } from '#workers/lib/x509/certificate.ts'
import { type CertificateTemplate, issueKeyPair, privateKeyPem } from '#workers/lib/x509/issue.ts'
import { modulusOf, newModulus } from '#workers/lib/x509/keys.ts'
import type { Random } from '#workers/simulation/random.ts'
import { get, isMap, type Values } from '../chart/values.ts'
import { formatGoTime, layouts } from '../go-time.ts'
import { countOf, define, problem } from './define.ts'

function timeOf(unixMs: number): Values {
  const format = (layout: unknown): string => formatGoTime(unixMs, goText(layout))
  const time: Values = { Unix: Math.floor(unixMs / 1000), UnixMilli: unixMs, Year: BigInt(format('2006')) }
  return withGoType(time, {
    name: 'time.Time',
    isStruct: true,
    text: () => format(layouts.plain),
    json: () => format(layouts.rfc3339Nano),
    methods: { Format: format, UTC: () => time },
  })
}

const certificateOf = (Cert: string, Key: string): Values =>
  withGoType({ Cert, Key }, { name: 'sprig.certificate', isStruct: true })
const digits = '0123456789'
const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'
const printable = String.fromCharCode(...Array.from({ length: 95 }, (_, index) => 32 + index))

export function generatorFunctions(nowMs: number, random: Random): TemplateFunctions {
  const msOf = (time: unknown): number =>
    isMap(time) ? (numberOf(get(time, 'UnixMilli')) ?? nowMs) : (numberOf(time) ?? nowMs / 1000) * 1000
  const date = (layout: string, time: unknown): string => formatGoTime(msOf(time), layout)
  const randomText = (alphabet: string): TemplateFunction =>
    define('i', (count: bigint) =>
      Array.from({ length: countOf(count) }, () => alphabet[random.below(alphabet.length)]).join(''),
    )
  const issue = (commonName: string, days: bigint, rest: Partial<CertificateTemplate>, key?: string): Values => {
    const validity = { notBeforeMs: nowMs, notAfterMs: nowMs + Number(days) * 86_400_000 }
    const usages = [
      'digital signature',
      'key encipherment',
      'server auth',
      'client auth',
      ...(rest.isCa ? ['cert sign'] : []),
    ]
    const pair = issueKeyPair(
      { subject: { commonName, organizations: [] }, usages, ...validity, ...rest },
      random.hex(16),
      key === undefined ? undefined : (modulusOf(key) ?? problem('parsing private key: no RSA key in the PEM data')),
    )
    return certificateOf(pair.certificate, pair.key)
  }
  const leaf = (name: string, ips: unknown[], dnsNames: unknown[], days: bigint, ca?: Values, key?: string): Values => {
    const signer = ca && (readCertificate(goText(ca['Cert'])) ?? problem('unable to decode certificate'))
    return issue(name, days, { ipAddresses: ips.map(goText), dnsNames: dnsNames.map(goText), signer }, key)
  }
  const decoded = (text: string): string => decodeBase64(text) ?? problem('unable to decode base64 certificate')
  // Go's bcrypt writes the variant 2a, with a default cost of 10. The variants differ only in name.
  const hash = (password: string): string => bcrypt(password, random.hex(22).slice(0, 22), 10).replace('2y', '2a')
  return {
    bcrypt: define('s', hash),
    htpasswd: define('ss', (user: string, password: string) =>
      user.includes(':') ? `invalid username: ${user}` : `${user}:${hash(password)}`,
    ),
    now: define('', () => timeOf(nowMs)),
    date: define('sa', date),
    dateInZone: define('sas', (layout: string, time: unknown, zone: string) =>
      ['', 'UTC', 'Local', 'GMT'].includes(zone)
        ? date(layout, time)
        : problem(`${notSupported(`time zone "${zone}"`)}; use UTC`),
    ),
    htmlDate: define('a', (time: unknown) => date('2006-01-02', time)),
    dateModify: define('sm', (change: string, time: Values) => timeOf(msOf(time) + (parseDuration(change) ?? 0))),
    unixEpoch: define('m', (time: Values) => String(Math.floor(msOf(time) / 1000))),
    randAlphaNum: randomText(letters + digits),
    randAlpha: randomText(letters),
    randNumeric: randomText(digits),
    randAscii: randomText(printable),
    randBytes: define('i', (count: bigint) =>
      bytesToBase64(Uint8Array.from({ length: countOf(count) }, () => random.below(256))),
    ),
    randInt: define('ii', (min: bigint, max: bigint) => min + BigInt(random.below(Number(max - min)))),
    shuffle: define('s', (text: string) =>
      [...text]
        .map((character) => ({ character, rank: random.unit() }))
        .sort((a, b) => a.rank - b.rank)
        .map(({ character }) => character)
        .join(''),
    ),
    uuidv4: define('', () => random.uuid()),
    genPrivateKey: define('s', (type: string) =>
      type === 'rsa'
        ? privateKeyPem(newModulus(random.hex(16)))
        : problem(`${notSupported(`key type "${type}"`)}; use rsa`),
    ),
    genCA: define('si', (name: string, days: bigint) => issue(name, days, { isCa: true })),
    genSelfSignedCert: define('slli', leaf),
    genSignedCert: define('sllim', leaf),
    genCAWithKey: define('sis', (name: string, days: bigint, key: string) => issue(name, days, { isCa: true }, key)),
    genSelfSignedCertWithKey: define(
      'sllis',
      (name: string, ips: unknown[], dnsNames: unknown[], days: bigint, key: string) =>
        leaf(name, ips, dnsNames, days, undefined, key),
    ),
    genSignedCertWithKey: define('sllims', leaf),
    buildCustomCert: define('ss', (certificate: string, key: string) =>
      certificateOf(decoded(certificate), decoded(key)),
    ),
  }
}
