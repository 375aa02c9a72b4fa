// Unlike kubectl: an ImageDescription among the manifests goes to the simulated registry, and never to the API server. So one
// file can hold an application and its descriptions, wherever a manifest is accepted.
import type { DocumentResult } from '../../../contract/documents.ts'
import { readImageDescription } from '../../../lib/image-description.ts'
import type { Http } from '../../../protocols/http.ts'
import { registryAddress } from '../../../protocols/internet.ts'
import { descriptionsPath } from '../../../protocols/registry.ts'
import type { Host } from '../../../simulation/host.ts'
import { NetworkError } from '../../../simulation/network-error.ts'
import type { ManifestDocument } from './manifest-reader.ts'

export type DescriptionRequest = {
  readonly source: string
  readonly method: 'PUT' | 'DELETE'
  readonly dryRun: boolean
}

const timeoutMs = 10_000

/** Validates the document, and stores or removes all of its images. */
export async function sendDescription(
  host: Host,
  document: ManifestDocument,
  { source, method, dryRun }: DescriptionRequest,
): Promise<DocumentResult> {
  const { name, images, problems: found } = readImageDescription(document.value)
  const base = {
    document: document.index,
    line: document.line,
    kind: 'ImageDescription',
    name,
    namespace: '',
    record: 0,
  }
  const problems = [
    ...found.map((problem) => ({ ...problem, line: document.lineOf(problem.field) })),
    ...document.duplicates.map(({ field, line }) => ({ field, line, message: `${field} is set twice` })),
  ].sort((a, b) => a.line - b.line)
  if (problems.length > 0) {
    const lines = problems.map(({ line, message }) => `error: ${source}: line ${line}: ${message}`)
    return { ...base, outcome: 'invalid', message: lines.join('\n'), problems }
  }
  const request = {
    method,
    path: descriptionsPath + (dryRun ? '?dryRun' : ''),
    headers: {},
    body: JSON.stringify(images),
  }
  try {
    const { body } = await host.network.call<Http>('http', `${registryAddress}:443`, request, { timeoutMs })
    const outcome = body === 'created' || body === 'configured' ? body : 'unchanged'
    const effect =
      body === 'unchanged' ? '' : dryRun ? ' (dry run)' : ' (in the simulated registry; affects new containers)'
    return { ...base, outcome, message: `imagedescription/${name} ${body}${effect}`, problems }
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error
    const message = `error: ${source}: cannot send imagedescription/${name} to the simulated registry: ${error.message}`
    return { ...base, outcome: 'failed', message, problems }
  }
}
