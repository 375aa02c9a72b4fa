// Writes a file from the user's own disk to the laptop's home directory, whatever its content. A name that ends with a
// slash is a directory, and its bytes are a zip archive.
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
  // Drop any directories from the name, so that the file is always written to the home directory.
  const plain =
    name
      .replace(/\/$/, '')
      .split('/')
      .at(-1)
      ?.replace(/[\p{Cc}\p{Surrogate}]/gu, '') || 'file'
  simulation.input('file', { file: plain }, () => {
    const path = `/home/user/${/^\.+$/.test(plain) ? 'file' : plain}`
    if (!name.endsWith('/')) return laptop.disk.install(path, text)
    laptop.start('unzip', async (host) => {
      const files = await host.load(async () => (await import('./unpack-directory.ts')).unpackDirectory(path, base64))
      for (const [file, content] of files) laptop.disk.install(file, content)
      const { sendDescriptionsIn } = await host.load(() => import('../os/net/image-descriptions.ts'))
      await sendDescriptionsIn(host, files)
    })
  })
  return { result: Promise.resolve() }
}
