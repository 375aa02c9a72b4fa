// The webhook that looks at Ingresses before they are stored. Like internal/admission/controller and CheckIngress.
// Unlike upstream: it does not try out the whole configuration of nginx, but looks for the two mistakes that people make.
import { notSupported } from '../../apimachinery/not-supported.ts'
import type { Ingress } from '../../apis/networking/types.ts'
import { ignoredAnnotations, isCanary, type Options, refusedSnippet } from './annotations.ts'

type Review = { readonly request?: { readonly uid?: string; readonly object?: Ingress } }

/**
 * The answer to an AdmissionReview; undefined: it is none. `others` are the controller's Ingresses; `isOurs` tells whether this
 * one would be too.
 */
export function reviewIngress(
  body: string,
  others: readonly Ingress[],
  isOurs: (ingress: Ingress) => boolean,
  options: Options = {},
): { readonly body: string; readonly problem: string } | undefined {
  const request = requestIn(body)
  if (!request) return undefined
  const { uid, object } = request
  const isJudged = object !== undefined && isOurs(object)
  const paths = isJudged ? wrongPaths(object) : []
  const invalid = paths.length > 0 ? `ingress contains invalid paths: ${paths.join('\n')}` : undefined
  const problem = isJudged ? (refusedSnippet(object, options) ?? invalid ?? overlap(object, others) ?? '') : ''
  const ignored = isJudged && problem === '' ? ignoredAnnotations(object) : []
  const warnings = [...paths, ...ignored.map((one) => `${notSupported(one)} and has no effect`)]
  const status = { status: 'Failure', message: problem, reason: 'BadRequest', code: 400 }
  const response = {
    uid,
    allowed: problem === '',
    ...(problem === '' ? {} : { status }),
    ...(warnings.length > 0 ? { warnings } : {}),
  }
  return { body: JSON.stringify({ kind: 'AdmissionReview', apiVersion: 'admission.k8s.io/v1', response }), problem }
}

/** Anybody in the cluster may send anything. */
function requestIn(body: string): Review['request'] {
  try {
    return (JSON.parse(body) as Review | null)?.request
  } catch {
    return undefined
  }
}

/** Expressions have to say that they are some, by their path's type. */
function wrongPaths({ spec }: Ingress): string[] {
  return (spec.rules ?? [])
    .flatMap(({ http }) => http?.paths ?? [])
    .filter(({ path = '/', pathType }) => pathType !== 'ImplementationSpecific' && !/^\/[\w\-/]*$/.test(path))
    .map(({ path, pathType }) => `path ${path} cannot be used with pathType ${pathType}`)
}

function overlap(ingress: Ingress, others: readonly Ingress[]): string | undefined {
  const { namespace, name } = ingress.metadata
  const placesOf = ({ spec }: Ingress) =>
    (spec.rules ?? []).flatMap(({ host = '', http }) =>
      (http?.paths ?? []).map(({ path = '/' }) => `host "${host}" and path "${path}"`),
    )
  const wanted = new Set(placesOf(ingress))
  for (const other of others) {
    if (other.metadata.namespace === namespace && other.metadata.name === name) continue
    // A canary has the paths of others: that is what it is for.
    if (isCanary(other) !== isCanary(ingress)) continue
    const taken = placesOf(other).find((place) => wanted.has(place))
    if (taken) return `${taken} is already defined in ingress ${other.metadata.namespace}/${other.metadata.name}`
  }
  return undefined
}
