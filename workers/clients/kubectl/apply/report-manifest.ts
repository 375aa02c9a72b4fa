import { type ManifestReport, reportedFileName } from '#workers/protocols/manifest-report.ts'
import type { Host } from '#workers/simulation/host.ts'

/** Lets the problems query know a file. Files that pods apply are not the user's. */
export function reportManifest(host: Host, report: Omit<ManifestReport, 'atMs'>): void {
  if (host.address !== host.machine.address) return
  const file = reportedFileName(report.file)
  host.trace.state({ ...report, file, atMs: host.clock.nowMs() } satisfies ManifestReport, 'manifest')
}
