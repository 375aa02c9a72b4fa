// When Helm or Argo CD would create a document during a first install.
import { at } from '../apimachinery/json-value.ts'

/** `never` is a hook of another event: a test, an upgrade, a rollback or a deletion. */
export type InstallPhase = 'before' | 'main' | 'after' | 'never'

function annotationList(object: unknown, name: string): string[] {
  return String(at(object, 'metadata', 'annotations', name) ?? '')
    .split(',')
    .flatMap((word) => word.trim().toLowerCase() || [])
}

/** A hook can run both before and after the other documents. */
export function installPhases(object: unknown): InstallPhase[] {
  const helm = annotationList(object, 'helm.sh/hook')
  const events = helm.length > 0 ? helm : annotationList(object, 'argocd.argoproj.io/hook')
  const has = (...names: string[]): boolean => names.some((name) => events.includes(name))
  const phases: InstallPhase[] = []
  if (has('pre-install', 'crd-install', 'presync')) phases.push('before')
  if (events.length === 0 || has('sync')) phases.push('main')
  if (has('post-install', 'postsync')) phases.push('after')
  return phases.length > 0 ? phases : ['never']
}

export function hookWeight(object: unknown): number {
  const [weight] = ['helm.sh/hook-weight', 'argocd.argoproj.io/sync-wave'].flatMap((name) =>
    annotationList(object, name),
  )
  return Number(weight) || 0
}

export function isDeletedOnSuccess(object: unknown): boolean {
  return annotationList(object, 'helm.sh/hook-delete-policy').includes('hook-succeeded')
}
