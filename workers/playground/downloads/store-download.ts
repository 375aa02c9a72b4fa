// Puts a real download on the disk of the machine that serves the simulated internet, where checkpoints keep it.
import { decodeBase64 } from '../../apimachinery/base64.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import type { RecordedInput } from '../../contract/recording.ts'
import { downloadPath } from '../../well-known/download-path.ts'

export type DownloadInput = Omit<Extract<RecordedInput, { type: 'download' }>, 'atMs' | 'result'>

export function storeDownload({ simulation }: Cluster, { url, base64, failure }: DownloadInput): void {
  const path = downloadPath(url) + (failure ? '.failure' : '')
  simulation.machine('registry')?.disk.install(path, failure ?? decodeBase64(base64) ?? '')
}
