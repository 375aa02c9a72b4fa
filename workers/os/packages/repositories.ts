// The simulated package repositories, by URL.
import {
  appArmorPackage,
  containerdPackage,
  sshServerPackage,
  sudoPackage,
  toolPackages,
} from './distribution-packages.ts'
import { kubernetesRepositories } from './kubernetes-repositories.ts'
import type { Package, PackageFormat, PackageRepository } from './package.ts'
import { runtimeRepositories } from './runtime-packages.ts'

export type Candidate = Package & { readonly repository: string }

const distribution = [...toolPackages, appArmorPackage, containerdPackage, sshServerPackage, sudoPackage]

const withoutDebianTools = distribution.filter(({ name }) => !/^(apt|dpkg)/.test(name))

const repositories: readonly PackageRepository[] = [
  { url: /^https?:\/\/[\w.]+\.(debian\.org|ubuntu\.com)\//, format: 'deb', packages: distribution },
  { url: /^https?:\/\/\w+\.centos\.org\//, format: 'rpm', packages: withoutDebianTools },
  { url: /^https?:\/\/[\w-]+\.alpinelinux\.org\//, format: 'apk', packages: withoutDebianTools },
  // Container runtimes
  ...runtimeRepositories,

  // Kubernetes
  ...kubernetesRepositories,
]

export const allPackages: readonly Package[] = repositories.flatMap(({ packages }) => packages)

/** Virtual packages, and the names in other distributions. */
const providers: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'bind-tools': 'bind9-dnsutils',
    'bind-utils': 'bind9-dnsutils',
    dnsutils: 'bind9-dnsutils',
    'httpd-tools': 'apache2-utils',
    iproute: 'iproute2',
    iputils: 'iputils-ping',
    'libselinux-utils': 'selinux-utils',
    nc: 'netcat-openbsd',
    netcat: 'netcat-openbsd',
    'openssh-clients': 'openssh-client',
    'procps-ng': 'procps',
    'vim-enhanced': 'vim',
  }),
)

export function providerOf(name: string): string {
  return providers.get(name) ?? name
}

/** Newest versions first. Undefined if the URL is outside the simulation. */
export function packagesAt(url: string, format: PackageFormat): Candidate[] | undefined {
  const repository = url.replace(/\/+$/, '')
  const found = repositories.filter((one) => one.format === format && one.url.test(repository))
  return found.length === 0
    ? undefined
    : found.flatMap(({ packages }) => packages.map((one) => ({ ...one, repository })))
}

/** Compares the numbers in two versions from left to right. */
export function compareVersions(a: string, b: string): number {
  const [left = [], right = []] = [a, b].map((version) => (version.match(/\d+/g) ?? []).map(Number))
  return (
    left.map((part, at) => part - (right[at] ?? -1)).find((difference) => difference !== 0) ??
    left.length - right.length
  )
}
