// Loads the files that flags name. Failures are ConfigErrors with Go's messages.

import { certificateBlocks, readCertificate } from '../lib/x509/certificate.ts'
import { keyPairError } from '../lib/x509/verify.ts'
import { attempt } from '../os/fs/errno.ts'
import type { Host } from '../simulation/host.ts'
import { failConfig } from './run.ts'

export function readFile({ fs }: Host, path: string): string {
  const text = attempt(() => fs.readFile(path))
  if (typeof text === 'string') return text
  return failConfig(`${text.code === 'EISDIR' ? 'read' : 'open'} ${path}: ${text.message.toLowerCase()}`)
}

/** Returns the certificate after checking that the key belongs to it; undefined if neither path is set. */
export function loadKeyPair(host: Host, certificatePath: string, keyPath: string): string | undefined {
  if (certificatePath === '' && keyPath === '') return undefined
  const pem = readFile(host, certificatePath)
  const error = keyPairError(pem, readFile(host, keyPath))
  return error ? failConfig(error) : certificateBlocks(pem).join('\n')
}

/** Undefined if the path is not set. */
export function loadCaBundle(host: Host, path: string): string | undefined {
  if (path === '') return undefined
  const pem = readFile(host, path)
  if (!readCertificate(pem))
    failConfig(`error loading CA bundle for "${path}": data does not contain any valid RSA or ECDSA certificates`)
  return pem
}
