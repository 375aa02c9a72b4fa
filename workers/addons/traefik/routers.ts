// Traefik's routers, one for each path of an Ingress. Like pkg/provider/kubernetes/ingress.
import type { Ingress } from '../../apis/networking/types.ts'
import { backendOf, hostPatterns, type IngressPath, pathsOf } from '../../client-go/ingress/routing.ts'
import type { EntryPoint } from './options.ts'

export type Router = IngressPath & {
  readonly priority: number
  /** Empty: all. */
  readonly entryPoints: readonly string[]
  readonly needsTls: boolean
}

const prefix = 'traefik.ingress.kubernetes.io/'
const supported = ['router.entrypoints', 'router.priority', 'router.tls']

export function skippedAnnotations({ metadata }: Ingress): string[] {
  return Object.keys(metadata.annotations ?? {}).filter(
    (key) => key.startsWith(prefix) && !supported.includes(key.slice(prefix.length)),
  )
}

/** By falling priority, which by default is the length of the router's rule. */
export function routersOf(ingresses: readonly Ingress[]): Router[] {
  const routers = ingresses.flatMap((ingress) => {
    const annotation = (name: string) => ingress.metadata.annotations?.[`${prefix}router.${name}`] ?? ''
    const settings = {
      entryPoints: annotation('entrypoints')
        .split(/\s*,\s*/)
        .filter(Boolean),
      needsTls: annotation('tls') === 'true',
    }
    const paths = pathsOf(ingress).map((one) => ({
      ...one,
      ...settings,
      priority: Number(annotation('priority')) || ruleOf(one).length,
    }))
    const { service } = ingress.spec.defaultBackend ?? {}
    if (!service) return paths
    const priority = Number.MIN_SAFE_INTEGER
    return [
      ...paths,
      { ingress, host: '', path: '/', isExact: false, backend: backendOf(ingress, service), ...settings, priority },
    ]
  })
  return routers.sort((a, b) => b.priority - a.priority)
}

function ruleOf({ host, path, isExact }: IngressPath): string {
  return `${host && `Host(\`${host}\`) && `}${isExact ? 'Path' : 'PathPrefix'}(\`${path}\`)`
}

/** As in Traefik, a prefix is one of characters: `/tea` also matches `/teapot`. */
export function findRouter(
  routers: readonly Router[],
  entryPoint: EntryPoint,
  isTls: boolean,
  host: string,
  target: string,
): Router | undefined {
  const hosts = hostPatterns(host.replace(/:\d+$/, '').toLowerCase())
  const path = target.replace(/\?.*/, '')
  return routers.find(
    (router) =>
      (router.entryPoints.length === 0 || router.entryPoints.includes(entryPoint.name)) &&
      (router.needsTls || entryPoint.hasTls) === isTls &&
      hosts.includes(router.host) &&
      (router.isExact ? path === router.path : path.startsWith(router.path)),
  )
}
