// Replaces the plain-text credentials of release 0.1.0 with X.509 ones from the CAs that a new machine has:
//   certificate   PEM around `CN=name,O=group;issuer=CN=ca;names=a,b;since=MS`
//   key           PEM around `key of CN=name`
//   identity      `name;O=group,O=group;since=MS`, as a kubeconfig's client certificate, which had no key and no CA
//   token         a JWT whose key ID is `wheelhouse`
import { decodeBase64, encodeBase64 } from '#workers/apimachinery/base64.ts'
import { tokenSettings } from '#workers/control-plane/kube-apiserver/authentication/service-account-token.ts'
import { parseIp } from '#workers/lib/ip.ts'
import { readCertificate } from '#workers/lib/x509/certificate.ts'
import { fromPem, textOf } from '#workers/lib/x509/der.ts'
import { isPlainIdentity, parseSubject, subjectOfIdentity } from '#workers/lib/x509/identity.ts'
import { issueKeyPair, type KeyPair, privateKeyPem } from '#workers/lib/x509/issue.ts'
import { modulusOf, newModulus } from '#workers/lib/x509/keys.ts'
import type { Subject } from '#workers/lib/x509/types.ts'
import { basename } from '#workers/os/fs/path.ts'
import { presetPki } from '../../preset-pki.ts'
import type { SavedDisk } from './saved-disk.ts'

const pki = '/etc/kubernetes/pki'
const yearMs = 365 * 86_400_000
const createdAtMs = Date.UTC(2026, 0, 1)
const oldTokenHeader = encodeBase64('{"alg":"RS256","kid":"wheelhouse"}').replaceAll('=', '')
const pemBlock = /-----BEGIN (CERTIFICATE|RSA PRIVATE KEY)-----[^-]*-----END \1-----\n?/g

type StockPair = KeyPair & { readonly path: string; readonly commonName: string }

function pairsIn(files: ReadonlyMap<string, string>): StockPair[] {
  return [...files].flatMap(([path, certificate]) => {
    const key = path.startsWith(pki) && path.endsWith('.crt') && files.get(path.replace(/crt$/, 'key'))
    const commonName = key && readCertificate(certificate)?.subject.commonName
    return key && commonName ? [{ path, commonName, certificate, key }] : []
  })
}

export class CredentialMigration {
  readonly #disks: readonly SavedDisk[]
  readonly #authorities = pairsIn(presetPki())
  readonly #tokenHeader = tokenSettings(
    [],
    [],
    modulusOf(presetPki().get(`${pki}/sa.key`) ?? '') ?? newModulus(''),
    [],
  ).signingHeader

  constructor(disks: readonly SavedDisk[]) {
    this.#disks = disks
  }

  /** Any text: a file at `path` of `disk`, a field of an object, or a shell's variables. */
  migrate(text: string, disk?: SavedDisk, path = ''): string {
    const migrated = text
      .replaceAll(oldTokenHeader, this.#tokenHeader)
      .replace(pemBlock, (block, label: string) => this.#migratePem(block, label, disk, path))
    return /^kind: Config$/m.test(migrated) ? this.#migrateKubeconfig(migrated) : migrated
  }

  #migratePem(block: string, label: string, disk: SavedDisk | undefined, path: string): string {
    const body = textOf(fromPem(block, label))
    if (body.startsWith('key of ')) return this.#keyOf(parseSubject(body.slice('key of '.length)), disk, path)
    if (!/^(CN|O)=/.test(body)) return block
    const [name = '', ...fields] = body.split(';')
    const field = (key: string) => fields.find((one) => one.startsWith(`${key}=`))?.slice(key.length + 1)
    const [subject, issuer] = [parseSubject(name), field('issuer')]
    const stock = this.#stockPair(subject, disk, path)
    if (issuer === undefined && stock) return stock.certificate
    // A renewed certificate lies beside a key that has not changed, and is therefore a new machine's.
    const keyPath = path.replace(/\.crt$/, '.key')
    const modulus = modulusOf(disk?.read(keyPath) ?? '') ?? modulusOf(this.#keyOf(subject, disk, keyPath))
    // The old API server certificate did not list the load balancer.
    const { dnsNames = [], ipAddresses = [] } = readCertificate(stock?.certificate ?? '') ?? {}
    const names = [...new Set([...(field('names')?.split(',') ?? []), ...dnsNames, ...ipAddresses])]
    return this.#issue(subject, issuer && parseSubject(issuer).commonName, names, body, modulus).certificate
  }

  #migrateKubeconfig(text: string): string {
    const ca = this.#authorities.find(({ commonName }) => commonName === 'kubernetes')?.certificate ?? ''
    return text
      .replace(/^( +)client-certificate-data: (\S+)$/gm, (line, indent: string, data: string) => {
        const identity = decodeBase64(data) ?? ''
        if (!isPlainIdentity(identity)) return line
        const { certificate, key } = this.#issue(subjectOfIdentity(identity), 'kubernetes', [], identity)
        return `${indent}client-certificate-data: ${encodeBase64(certificate)}\n${indent}client-key-data: ${encodeBase64(key)}`
      })
      .replace(
        /^(- cluster:\n)( +)(server: https:.*\n)(?!\2)/gm,
        `$1$2certificate-authority-data: ${encodeBase64(ca)}\n$2$3`,
      )
  }

  #issue(
    subject: Subject,
    issuer: string | undefined,
    names: readonly string[],
    body: string,
    modulus?: Uint8Array,
  ): KeyPair {
    const ca = this.#authorities.find(({ commonName }) => commonName === issuer)
    const unknownCa = { subject: { commonName: issuer ?? '', organizations: [] }, rawSubject: '', keyId: '' }
    const template = {
      subject,
      isCa: issuer === undefined,
      signer: issuer === undefined ? undefined : (readCertificate(ca?.certificate ?? '') ?? unknownCa),
      notBeforeMs: createdAtMs - 300_000,
      notAfterMs: Number(/;since=(\d{1,14})/.exec(body)?.[1] ?? createdAtMs) + (issuer === undefined ? 10 : 1) * yearMs,
      usages: ['digital signature', 'key encipherment', ...(names.length > 0 ? ['server auth'] : []), 'client auth'],
      dnsNames: names.filter((name) => !parseIp(name)),
      ipAddresses: names.filter((name) => parseIp(name)),
    }
    return issueKeyPair(template, body, modulus)
  }

  #keyOf(subject: Subject, disk: SavedDisk | undefined, path: string): string {
    return this.#stockPair(subject, disk, path)?.key ?? privateKeyPem(newModulus(subject.commonName))
  }

  /** The pair that a new machine has for the subject, preferably the same machine's under the same file name. */
  #stockPair({ commonName }: Subject, disk: SavedDisk | undefined, path: string): StockPair | undefined {
    const stem = (file: string) => basename(file).split('.')[0]
    for (const { stock } of [...(disk ? [disk] : []), ...this.#disks]) {
      const pairs = pairsIn(stock).filter((pair) => pair.commonName === commonName)
      if (pairs.length > 0) return pairs.find((pair) => stem(pair.path) === stem(path)) ?? pairs[0]
    }
    return undefined
  }
}
