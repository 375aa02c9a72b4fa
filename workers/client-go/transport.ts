// Turns the cluster and user of a kubeconfig into credentials and TLS settings. Like clientcmd's validation and client-go/transport.

import { decodeBase64 } from '../apimachinery/base64.ts'
import { memoizeText } from '../apimachinery/memoize.ts'
import { notSupported } from '../apimachinery/not-supported.ts'
import { failConfig } from '../component-base/run.ts'
import { certificateBlocks, readCertificate } from '../lib/x509/certificate.ts'
import { isPlainIdentity } from '../lib/x509/identity.ts'
import { keyPairError } from '../lib/x509/verify.ts'
import type { RestConfig } from './rest-client.ts'

export type KubeconfigEntry = { readonly name: string; readonly fields: Readonly<Record<string, unknown>> }
type ReadFile = (path: string) => string

/** All nodes share one copy of the CA. */
const decode = memoizeText((data) => decodeBase64(data) ?? failConfig('illegal base64 data in kubeconfig'), 100)

/** Without a certificate authority, a client trusts only the public ones, which have signed no server here. */
export function transportOf(
  url: string,
  cluster: KubeconfigEntry,
  user: KubeconfigEntry,
  read: ReadFile,
): Pick<RestConfig, 'identity' | 'handshake'> {
  for (const [entry, field] of [
    [cluster, 'proxy-url'],
    [user, 'exec'],
    [user, 'auth-provider'],
  ] as const)
    if (entry.fields[field]) failConfig(notSupported(`"${field}" of ${entry.name}`))
  const authorities = dataOrFile(cluster, 'certificate-authority', read)
  const isInsecure = cluster.fields['insecure-skip-tls-verify'] === true
  if (authorities !== undefined && isInsecure)
    failConfig('specifying a root certificates file with the insecure flag is not allowed')
  if (authorities !== undefined && !readCertificate(authorities))
    failConfig('unable to load root certificates: unable to parse bytes as PEM block')
  const identity = identityOf(user, read, authorities !== undefined || isInsecure)
  if (authorities === undefined && (isInsecure || !url.startsWith('https:'))) return { identity }
  const serverName = textField(cluster, 'tls-server-name') || url.replace(/^\w+:\/\//, '').replace(/[:/].*/, '')
  return { identity, handshake: { serverName, authorities: authorities ?? '' } }
}

function identityOf(user: KubeconfigEntry, read: ReadFile, needsKey: boolean): RestConfig['identity'] {
  const tokenFile = textField(user, 'tokenFile')
  const token = tokenFile === '' ? textField(user, 'token') : read(tokenFile)
  if (token !== '') return { authorization: `Bearer ${token.trim()}` }
  const certificate = dataOrFile(user, 'client-certificate', read)
  if (certificate === undefined) return {}
  if (needsKey && !isPlainIdentity(certificate)) {
    const key =
      dataOrFile(user, 'client-key', read) ??
      failConfig(
        `invalid configuration: client-key-data or client-key must be specified for ${user.name} to use the clientCert authentication method.`,
      )
    const error = keyPairError(certificate, key)
    if (error) failConfig(error)
  }
  return { 'x-client-cert': certificateBlocks(certificate).join('\n') || certificate.trim() }
}

function dataOrFile(entry: KubeconfigEntry, field: string, read: ReadFile): string | undefined {
  const [data, path] = [textField(entry, `${field}-data`), textField(entry, field)]
  if (data !== '') return decode(data)
  if (path === '') return undefined
  try {
    return read(path)
  } catch (error) {
    const label = field.replace('client-certificate', 'client-cert')
    return failConfig(
      `invalid configuration: unable to read ${label} ${path} for ${entry.name} due to ${(error as Error).message}`,
    )
  }
}

export function textField({ fields }: KubeconfigEntry, name: string): string {
  const value = fields[name]
  return typeof value === 'string' ? value : ''
}
