// The chart repositories: their indexes and archives.
import { printYaml } from '#workers/apimachinery/yaml-printer.ts'
import { equivalentAnnotation } from '#workers/protocols/helm.ts'
import { tarball } from '../archive.ts'
import { gatewayFabric, ingressNginx, metricsServer } from './add-ons.ts'
import { apache, exampleNginx, nginx, podinfo, redis } from './applications.ts'
import { mongodb, mysql, postgresql } from './databases.ts'
import { chartRepositories, type RepositoryName } from './locations.ts'
import { argoCd, certManager, openEbs } from './operators.ts'
import { type ChartSource, helpers, qualify } from './parts.ts'
import { traefik } from './traefik.ts'

/** An own chart stands for no public one. `versions` has `chartVersion/appVersion` pairs, newest first. */
type Listing = readonly [source: ChartSource & { readonly isOwn?: true }, versions: string]

const charts: Readonly<Record<RepositoryName, Readonly<Record<string, Listing>>>> = {
  argo: { 'argo-cd': [argoCd, '9.1.0/v3.2.0 8.0.0/v3.0.0 7.7.3/v2.13.0'] },
  bitnami: {
    apache: [apache, '11.4.29/2.4.65 11.2.22/2.4.62 10.9.1/2.4.58'],
    mongodb: [mongodb, '18.1.10/8.2.2 16.5.45/8.0.13 15.6.26/7.0.14'],
    mysql: [mysql, '14.0.3/9.4.0 12.3.5/8.4.5 9.23.0/8.0.36'],
    nginx: [nginx, '22.3.3/1.29.3 21.1.23/1.29.1 21.0.0/1.27.2 18.2.5/1.27.2 15.14.0/1.25.4'],
    postgresql: [postgresql, '18.1.13/18.1.0 16.7.27/17.6.0 15.5.38/16.4.0 12.12.10/15.4.0'],
    redis: [redis, '23.2.12/8.2.3 20.6.2/7.4.2'],
  },
  example: { nginx: [{ ...exampleNginx, isOwn: true }, '22.0.0/1.29.3 21.1.0/1.29.1 21.0.0/1.27.2'] },
  'ingress-nginx': { 'ingress-nginx': [ingressNginx, '4.15.1/1.15.1 4.13.3/1.13.3 4.11.3/1.11.3'] },
  jetstack: { 'cert-manager': [certManager, 'v1.19.1/v1.19.1 v1.18.2/v1.18.2 v1.16.1/v1.16.1'] },
  'metrics-server': { 'metrics-server': [metricsServer, '3.13.0/0.8.0 3.12.2/0.7.2'] },
  nginx: { 'nginx-gateway-fabric': [gatewayFabric, '2.3.0/2.3.0 2.2.1/2.2.1'] },
  openebs: { openebs: [openEbs, '4.3.3/4.3.0 3.10.0/3.5.0'] },
  traefik: { traefik: [traefik, '37.3.0/v3.6.0 33.2.1/v3.2.2'] },
  podinfo: { podinfo: [podinfo, '6.9.2/6.9.2 6.7.1/6.7.1 6.5.4/6.5.4'] },
}

const ownNotice = 'This example chart exists only in Wheelhouse.'
const equivalentNotice =
  "This is Wheelhouse's compact equivalent of the public chart. It reads only the values that 'helm show values' lists."

function versionsOf(
  name: string,
  [{ description, isOwn }, versions]: Listing,
): { name: string; version: string; appVersion: string; description: string }[] {
  return versions.split(' ').map((pair) => {
    const [version = '', appVersion = ''] = pair.split('/')
    if (isOwn) return { apiVersion: 'v2', name, version, appVersion, description }
    const annotations = { [equivalentAnnotation]: 'true' }
    return { apiVersion: 'v2', name, version, appVersion, description: `(Equivalent) ${description}`, annotations }
  })
}

export function indexOf(repository: RepositoryName): string {
  const entries = Object.entries(charts[repository]).map(([name, listing]) => [
    name,
    versionsOf(name, listing).map((entry) => ({ ...entry, urls: [`${name}-${entry.version.replace('v', '')}.tgz`] })),
  ])
  return printYaml({ apiVersion: 'v1', entries: Object.fromEntries(entries) })
}

/** A version that the index does not list gets the application version of the next older one. */
export function archiveOf(repository: RepositoryName, name: string, version: string): string | undefined {
  const listing = Object.hasOwn(charts[repository], name) ? charts[repository][name] : undefined
  if (!listing) return undefined
  const rank = (text: string): number =>
    (text.match(/\d+/g) ?? []).slice(0, 3).reduce((sum, part) => sum * 1000 + Number(part), 0)
  const versions = versionsOf(name, listing)
  const nearest = versions.find((one) => rank(one.version) <= rank(version)) ?? versions.at(-1)
  const { files, description, isOwn } = listing[0]
  const notice = isOwn ? ownNotice : equivalentNotice
  const all: Record<string, string> = {
    'Chart.yaml': printYaml({ ...nearest, version: nearest?.version.startsWith('v') ? `v${version}` : version }),
    'README.md': `# ${name}\n\n${description}.\n\n${notice}\n`,
    'templates/_helpers.tpl': helpers,
    ...files,
    'values.yaml': `# ${notice}\n\n${files['values.yaml']}`,
    'templates/NOTES.txt': `${notice}\n\n${files['templates/NOTES.txt']}`,
  }
  return tarball(
    Object.fromEntries(Object.entries(all).map(([path, text]) => [`${name}/${path}`, qualify(name, text)])),
  )
}

export function hubListing(): string {
  const rows = Object.entries(chartRepositories).flatMap(([repository, { url, oci }]) =>
    Object.entries(charts[repository as RepositoryName]).flatMap(([name, listing]) =>
      versionsOf(name, listing)
        .slice(0, 1)
        .map(({ version, appVersion, description }) => ({
          name,
          version,
          app_version: appVersion,
          description,
          repository: url ? `https://${url.replace(/\((\w+)\|.*\)/, '$1')}` : `oci://${oci}`,
        })),
    ),
  )
  return JSON.stringify(rows)
}
