// The simulated package repositories, by URL.
import {
  appArmorPackage,
  containerdPackage,
  sshServerPackage,
  sudoPackage,
  toolPackages,
} from './distribution-packages.ts'
import { allKubernetesPackages, kubernetesPackagesAt } from './kubernetes-repositories.ts'
import type { Package, PackageFormat } from './package.ts'

export type Candidate = Package & { readonly repository: string }

const distribution = [...toolPackages, appArmorPackage, containerdPackage, sshServerPackage, sudoPackage]

export const allPackages: readonly Package[] = [...distribution, ...allKubernetesPackages]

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

const mirrors: Readonly<Record<PackageFormat, RegExp>> = {
  deb: /^https?:\/\/[\w.]+\.(debian\.org|ubuntu\.com)\//,
  rpm: /^https?:\/\/\w+\.centos\.org\//,
  apk: /^https?:\/\/[\w-]+\.alpinelinux\.org\//,
}

/** Newest versions first. Undefined if the URL is outside the simulation. */
export function packagesAt(url: string, format: PackageFormat): Candidate[] | undefined {
  const repository = url.replace(/\/+$/, '')
  const packages = kubernetesPackagesAt(repository, format) ?? (mirrors[format].test(url) ? distribution : undefined)
  return packages
    ?.filter(({ name }) => format === 'deb' || !/^(apt|dpkg)/.test(name))
    .map((one) => ({ ...one, repository }))
}

/** Compares the numbers in two versions from left to right. */
export function compareVersions(a: string, b: string): number {
  const [left = [], right = []] = [a, b].map((version) => (version.match(/\d+/g) ?? []).map(Number))
  return (
    left.map((part, at) => part - (right[at] ?? -1)).find((difference) => difference !== 0) ??
    left.length - right.length
  )
}
