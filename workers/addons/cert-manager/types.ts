// The parts of cert-manager.io/v1 that the controller reads and writes.
import type { KubeObject } from '../../apimachinery/object.ts'
import type { Resource } from '../../apimachinery/resource.ts'

const resource = (plural: string, namespaced = true): Resource => ({
  group: 'cert-manager.io',
  version: 'v1',
  plural,
  namespaced,
})

export const apiVersion = 'cert-manager.io/v1'
export const certificates: Resource = resource('certificates')
export const certificateRequests: Resource = resource('certificaterequests')
export const issuers: Resource = resource('issuers')
export const clusterIssuers: Resource = resource('clusterissuers', false)

export type Readiness = { readonly isReady: boolean; readonly reason: string; readonly message: string }

export type Managed = KubeObject & {
  readonly status?: {
    readonly conditions?: readonly {
      readonly type: string
      readonly status: string
      readonly lastTransitionTime?: string
    }[]
    readonly revision?: number
  }
}

export type Issuer = Managed & {
  readonly spec?: { readonly selfSigned?: object; readonly ca?: { readonly secretName: string } }
}

type Strings = Readonly<Record<string, string>>

export type CertificateSpec = {
  readonly secretName: string
  readonly issuerRef: { readonly name: string; readonly kind?: string; readonly group?: string }
  readonly commonName?: string
  readonly dnsNames?: readonly string[]
  readonly ipAddresses?: readonly string[]
  readonly uris?: readonly string[]
  readonly emailAddresses?: readonly string[]
  readonly subject?: Readonly<Record<string, string | readonly string[]>>
  readonly duration?: string
  readonly renewBefore?: string
  readonly isCA?: boolean
  readonly usages?: readonly string[]
  readonly privateKey?: {
    readonly algorithm?: string
    readonly encoding?: string
    readonly rotationPolicy?: string
    readonly size?: number
  }
  readonly secretTemplate?: { readonly labels?: Strings; readonly annotations?: Strings }
}

export type Certificate = Managed & { readonly spec: CertificateSpec }
