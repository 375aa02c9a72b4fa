import { deflateSync, strToU8 } from 'fflate'
import { simulatedVersion } from '../../common/recording/kubernetes-version.ts'
import { toBase64Url } from '../state/route/base64-url.ts'

/** The default cluster with three workers, once it has booted, in the link format of src/features/share/run-link.ts. */
const run = { version: 2, seed: 1, topology: [3, simulatedVersion], inputs: [], untilMs: 30_000 }

/** A link that types a `sh terminal` or `console terminal` block into a new cluster. Other blocks have none. */
export function exampleLink(info: string, text: string): string | undefined {
  if (info !== 'sh terminal' && info !== 'console terminal') return undefined
  const script = info === 'sh terminal' ? text : (text.match(/(?<=^\$ ).*/gm) ?? []).join('\n')
  for (let json = JSON.stringify({ ...run, script }); ; json += ' ') {
    const payload = toBase64Url(deflateSync(strToU8(json)))
    if (!/[-_]$/.test(payload)) return `../index.html#w1:${payload}`
  }
}
