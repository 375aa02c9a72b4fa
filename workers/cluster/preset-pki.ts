// The CAs and the service account key that all machines of a preset cluster share. They depend only on the creation time,
// so credentials in saved runs stay valid.
import { memoizeText } from '../apimachinery/memoize.ts'
import {
  certificateSpecs,
  ensureCertificate,
  ensureServiceAccountKey,
  writeKeyPair,
} from '../clients/kubeadm/phases/certs.ts'
import { defaultConfig, type PhaseContext } from '../clients/kubeadm/phases/context.ts'
import { readCertificate } from '../lib/x509/certificate.ts'
import { ascii } from '../lib/x509/der.ts'
import { privateKeyPem } from '../lib/x509/issue.ts'
import { epochMs } from '../simulation/process-host.ts'
import { rootCertificate } from './root-certificate.ts'

const generate = memoizeText((time): ReadonlyMap<string, string> => {
  const files = new Map<string, string>()
  const config = {
    ...defaultConfig,
    nodeName: '',
    advertiseAddress: '',
    controlPlaneEndpoint: '',
    kubernetesVersion: '',
  }
  const context: PhaseContext = { config, files, nowMs: Number(time), print: () => {} }
  if (context.nowMs === epochMs) {
    const key = privateKeyPem(ascii(readCertificate(rootCertificate)?.modulus ?? ''))
    writeKeyPair(context, 'ca', { certificate: rootCertificate, key })
  }
  for (const spec of certificateSpecs) if (!spec.ca) ensureCertificate(context, spec)
  ensureServiceAccountKey(context)
  return files
}, 2)

/** File contents by absolute path. */
export function presetPki(createdAtMs = epochMs): ReadonlyMap<string, string> {
  return generate(String(createdAtMs))
}
