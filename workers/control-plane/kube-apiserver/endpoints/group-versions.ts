// The groups, versions and kinds that the server offers.
import { byPriority } from '#workers/apimachinery/version-priority.ts'
import type { Kind } from '#workers/apis/define-kind.ts'

export type GroupVersion = { readonly group: string; readonly version: string }

export function versionsOf(kinds: readonly Kind[], group: string): string[] {
  return [...new Set(kinds.filter((kind) => kind.group === group).map(({ version }) => version))].sort(byPriority)
}

export function kindsOf(kinds: readonly Kind[], { group, version }: GroupVersion): Kind[] {
  return kinds
    .filter((kind) => kind.group === group && kind.version === version)
    .sort((a, b) => (a.plural < b.plural ? -1 : 1))
}
