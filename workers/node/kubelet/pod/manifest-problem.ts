// Logs why a static pod manifest is invalid. Like tryDecodeSinglePod in pkg/kubelet/config/common.go.

import { readYamlDocuments } from '#workers/apimachinery/yaml-reader.ts'
import { decode } from '#workers/apis/decode.ts'
import { klog } from '#workers/component-base/klog.ts'
import type { Host } from '#workers/simulation/host.ts'

export function reportProblem(host: Host, path: string, content: unknown): void {
  const text = typeof content === 'string' ? content : JSON.stringify(content)
  const problem = `${path}: couldn't parse as pod(${problemOf(text)}), please check config file`
  klog(host, 'E', 'file.go:187', 'Could not process manifest file', { err: problem, path })
}

function problemOf(text: string): string {
  const { documents, errors } = readYamlDocuments(text)
  if (errors[0]) return errors[0].message
  const value = documents[0]?.value
  if (typeof value !== 'object' || value === null) return "couldn't get version/kind; json parse error"
  const { apiVersion, kind } = value as Readonly<Record<string, unknown>>
  if (kind === undefined || kind === '') return `Object 'Kind' is missing in '${JSON.stringify(value)}'`
  if (kind !== 'Pod') return `invalid pod: it is a ${String(kind)}`
  if (apiVersion !== 'v1')
    return `no kind "Pod" is registered for version "${String(apiVersion)}" in scheme "pkg/api/legacyscheme/scheme.go:30"`
  const decoded = decode('core.v1.Pod', value)
  return 'error' in decoded ? decoded.error : 'invalid pod: it has no name or no containers'
}
