import { quoteListedPath, quotePath, shellQuote } from '#common/lesson/shell-quote.ts'
import { lastPart } from '#common/recording/home-files.ts'
import type { FileRole } from './file-role.ts'

/** Other objects need these, so their files are applied first. */
export const comesFirst = /^kind: *["']?(Namespace|CustomResourceDefinition|ImageDescription)\b/m

/** The command that installs a file, or the project that it belongs to. `release` is the chart's, if it has one. */
export function fileCommand(
  name: string,
  role: FileRole,
  release?: { readonly name: string; readonly namespace: string },
): string {
  if (role.type === 'kustomization') return `kubectl apply -k ${quotePath(role.directory)}`
  if (role.type !== 'chart') return `kubectl apply -f ${quoteListedPath(name)}`
  const inChart = name.slice(role.directory.length).replace(/^\//, '')
  const isOverride =
    /\.ya?ml$/.test(name) && !/^((templates|charts|crds)\/|(Chart|values|requirements)\.yaml$)/.test(inChart)
  const words = lastPart(role.directory)
    .toLowerCase()
    .slice(0, 40)
    .match(/[a-z0-9]+/g)
  return [
    `helm upgrade --install ${shellQuote(release?.name ?? words?.join('-') ?? 'app')} ${quotePath(role.directory)}`,
    ...(release ? [`-n ${shellQuote(release.namespace)}`] : []),
    ...(isOverride ? [`-f ${quoteListedPath(name)}`] : []),
  ].join(' ')
}
