// The kinds of cert-manager, and the permissions of its controller.
import { printYaml } from '#workers/apimachinery/yaml-printer.ts'
import {
  choice,
  conditionPath,
  type Definition,
  definitionOf,
  flag,
  integer,
  keepsUnknown,
  list,
  open,
  type Schema,
  struct,
  text,
} from './schema.ts'

const texts = (description: string): Schema => list(description, text())
const status = open('The observed state.')
const ready = { Ready: conditionPath('Ready') }
const issuerRef = struct('The issuer that signs.', {
  'name!': text(),
  kind: text('Issuer or ClusterIssuer.'),
  group: text(),
})

const issuerSpec = struct('How certificates are signed. Set one field.', {
  acme: open("An ACME server such as Let's Encrypt."),
  ca: struct('A CA whose key is in a Secret.', { 'secretName!': text() }, keepsUnknown),
  selfSigned: open('Each certificate signs itself.'),
  vault: open('A HashiCorp Vault server.'),
  venafi: open('A Venafi server.'),
})

const certificateSpec = struct(
  'The desired certificate.',
  {
    'secretName!': text('The Secret that receives the key and the certificate.'),
    'issuerRef!': issuerRef,
    commonName: text('The common name of the subject.'),
    dnsNames: texts('DNS subject alternative names.'),
    ipAddresses: texts('IP subject alternative names.'),
    emailAddresses: texts('Email subject alternative names.'),
    uris: texts('URI subject alternative names.'),
    duration: text('The lifetime. Defaults to 90 days.'),
    renewBefore: text('How long before expiry it is renewed.'),
    isCA: flag('Whether it may sign other certificates.'),
    usages: texts('Key usages and extended key usages.'),
    privateKey: struct('Options for the private key.', {
      algorithm: choice('The key algorithm.', 'RSA ECDSA Ed25519'),
      encoding: choice('The key format.', 'PKCS1 PKCS8'),
      rotationPolicy: choice('Whether a renewal makes a new key.', 'Never Always'),
      size: integer('The key size in bits.'),
    }),
    secretTemplate: open('Labels and annotations for the Secret.'),
    subject: struct('The attributes of the X.509 subject, other than the common name.', {
      ...Object.fromEntries(
        'countries localities organizationalUnits organizations postalCodes provinces streetAddresses'
          .split(' ')
          .map((field) => [field, texts(`The ${field} of the subject.`)]),
      ),
      serialNumber: text('The serial number of the subject.'),
    }),
  },
  keepsUnknown,
)

const acme: readonly Definition[] = [
  {
    kind: 'Challenge',
    plural: 'challenges',
    description: 'One proof of control over a domain.',
    spec: open(''),
    status,
  },
  { kind: 'Order', plural: 'orders', description: 'An order at an ACME server.', spec: open(''), status },
]

const core: readonly Definition[] = [
  {
    kind: 'CertificateRequest',
    plural: 'certificaterequests',
    shortNames: ['cr', 'crs'],
    description: 'Asks an issuer to sign one request.',
    columns: { ...ready, Issuer: '.spec.issuerRef.name' },
    spec: struct('', { 'request!': text('A PEM request in base64.'), 'issuerRef!': issuerRef }, keepsUnknown),
    status,
  },
  {
    kind: 'Certificate',
    plural: 'certificates',
    shortNames: ['cert', 'certs'],
    description: 'Keeps a signed certificate in a Secret.',
    columns: { ...ready, Secret: '.spec.secretName' },
    spec: certificateSpec,
    status,
  },
  {
    kind: 'ClusterIssuer',
    plural: 'clusterissuers',
    shortNames: ['ciss'],
    isClusterScoped: true,
    description: 'An issuer for all namespaces.',
    columns: ready,
    spec: issuerSpec,
    status,
  },
  {
    kind: 'Issuer',
    plural: 'issuers',
    shortNames: ['iss'],
    description: 'Signs the certificates of one namespace.',
    columns: ready,
    spec: issuerSpec,
    status,
  },
]

export const certManagerCrds: string = [
  ...acme.map((one) => definitionOf('acme.cert-manager.io', one, 'cert-manager')),
  ...core.map((one) => definitionOf('cert-manager.io', one, 'cert-manager')),
]
  .map(printYaml)
  .join('---\n')

export const certManagerRules: readonly (readonly [group: string, resources: string, verbs?: string])[] = [
  ['', 'secrets', 'get list watch create update patch'],
  ['', 'events', 'create patch'],
  ['cert-manager.io', 'certificates certificaterequests', 'get list watch create update patch delete'],
  ['cert-manager.io', 'issuers clusterissuers'],
  [
    'cert-manager.io',
    'certificates/status certificaterequests/status issuers/status clusterissuers/status',
    'update patch',
  ],
  ['networking.k8s.io', 'ingresses'],
]
