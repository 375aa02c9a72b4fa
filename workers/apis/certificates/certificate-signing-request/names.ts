import { lazyKind } from '../../lazy-kind.ts'

/** A request for a certificate, which is approved and then signed. */
export const certificateSigningRequestKind = lazyKind(
  {
    group: 'certificates.k8s.io',
    kind: 'CertificateSigningRequest',
    plural: 'certificatesigningrequests',
    shortNames: ['csr'],
    namespaced: false,
    subresources: ['approval', 'status'],
  },
  () => import('./kind.ts'),
)
