// A file from the reader's own disk lands in the home folder of the laptop, whatever bytes it has.
import { decodeBase64 } from '../apimachinery/base64.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { Outcome } from './outcome.ts'

export function putFile(
  { simulation }: Cluster,
  { name, base64 }: { readonly name: string; readonly base64: string },
): Outcome<void> {
  const laptop = simulation.machine('laptop')
  const text = decodeBase64(base64)
  if (!laptop || text === undefined) throw new Error('there is no laptop, or no file')
  // Names of other folders end up at home, too.
  const plain =
    name
      .split('/')
      .at(-1)
      ?.replace(/[\p{Cc}\p{Surrogate}]/gu, '') || 'file'
  simulation.input('file', { file: plain }, () => {
    laptop.disk.install(`/home/user/${/^\.+$/.test(plain) ? 'file' : plain}`, text)
  })
  return { result: Promise.resolve() }
}
