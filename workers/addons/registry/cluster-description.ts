// Keeps the applied ClusterDescription on the registry's disk, so that a checkpoint includes it.
import type { HttpRequest } from '../../protocols/http.ts'
import type { ManifestReport } from '../../protocols/manifest-report.ts'
import type { Host } from '../../simulation/host.ts'

const storedPath = '/var/lib/registry/cluster-description'

export async function storeClusterDescription(host: Host, { method, body }: HttpRequest): Promise<void> {
  host.disk.write(storedPath, method === 'PUT' ? body : '')
  reportClusterDescription(host)
  await host.disk.sync()
}

/** Queries read it from the trace, so that it follows the time shown. */
export function reportClusterDescription({ disk, trace, clock }: Host): void {
  const stored = disk.readText(storedPath)
  if (stored === undefined) return
  const [file = '', ...lines] = stored.split('\n')
  const report: ManifestReport = { file, text: lines.join('\n'), namespace: '', atMs: clock.nowMs(), rejections: [] }
  trace.state(report, 'cluster-description')
}
