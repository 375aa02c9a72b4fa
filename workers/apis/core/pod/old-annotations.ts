// Legacy annotations for security profiles, sysctls and critical pods. They are rare, so their rules (profile-annotations.ts)
// load with the first request that has one.

type Rules = typeof import('./profile-annotations.ts')

let rules: Rules | undefined

/** Undefined until a request has used such an annotation. */
export function oldAnnotationRules(): Rules | undefined {
  return rules
}

export async function openOldAnnotationRules(): Promise<Rules> {
  rules = await import('./profile-annotations.ts')
  return rules
}

const old = /(?:security|scheduler)\.(?:alpha|beta)\.kubernetes\.io\//
/** The keys that lead to a pod template. */
const inner = ['spec', 'jobTemplate', 'template']

/** `body` is a request body: JSON, YAML or an object. */
export function hasOldAnnotations(body: unknown): boolean {
  if (typeof body === 'string') return old.test(body)
  if (typeof body !== 'object' || body === null) return false
  const object = body as Readonly<Record<string, unknown>>
  const { annotations } = (object['metadata'] ?? {}) as { readonly annotations?: object }
  if (annotations && Object.keys(annotations).some((name) => old.test(name))) return true
  // A nested string is not a template.
  return inner.some((name) => typeof object[name] === 'object' && hasOldAnnotations(object[name]))
}
