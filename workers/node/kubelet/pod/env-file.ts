// Reads a variable from a file in an emptyDir volume: `fileKeyRef`. Like pkg/kubelet/util/env of 1.35, which takes only
// `NAME='value'`, and stops at the first line that has the key.
import type { FileKeySelector, Pod } from '#workers/apis/core/types.ts'
import type { Host } from '#workers/simulation/host.ts'
import { volumeFolder } from '../volumes/volume-manager.ts'

type Result = { readonly value: string } | { readonly problem: string }

/** An optional variable that is missing has an empty value. */
export function fileValue({ fs }: Host, pod: Pod, { volumeName, path, key, optional }: FileKeySelector): Result {
  const volume = pod.spec.volumes?.find(({ name }) => name === volumeName)
  if (!volume) return { problem: `cannot find the volume "${volumeName}" referenced by FileKeyRef` }
  const file = `${volumeFolder(pod, volume)}/${path}`
  const text = fs.tryRead(file)
  if (text === undefined && !optional)
    return { problem: `couldn't parse env file: open ${file}: no such file or directory` }
  const found = envFileValue(text ?? '', key)
  if ('problem' in found) return { problem: `couldn't parse env file: ${found.problem}` }
  return found.value || optional ? found : { problem: `environment variable key "${key}" not found in file "${file}"` }
}

/** Returns the value, or the first syntax error before it. An empty value counts as missing. */
export function envFileValue(text: string, key: string): Result {
  const entry = /[ \t]*(?:#.*|([^=\n]*)=(?:[ \t].*|'([^']*)'(.*)|(.*))|(.*))(?:\n|$)/gy
  for (const match of text.replaceAll('\r\n', '\n').matchAll(entry)) {
    const [, name, value = '', after = '', unquoted, other] = match
    const fail = (reason: string, at = 'at') => ({
      problem: `invalid environment variable format ${at} line ${match.input.slice(0, match.index).split('\n').length}: ${reason}`,
    })
    if (other) return fail("missing '='")
    if (name === undefined) continue
    if (name === '') return fail('empty variable name')
    if (/[ \t]$/.test(name)) return fail("whitespace before '=' is not allowed")
    if (unquoted?.startsWith("'")) return fail('unclosed single quote', 'starting at')
    if (unquoted !== undefined) return fail('value must be enclosed in single quotes')
    if (!/^[ \t]*(#|$)/.test(after)) return fail('unexpected content after closing quote')
    if (name === key) return { value }
  }
  return { value: '' }
}
