import { encodeBase64 } from '../../apimachinery/base64.ts'
import { savedImage } from '../../clients/docker/saved-image.ts'
import { singleQuote } from '../../os/shell/syntax/quoting.ts'
import type { StoredImage } from '../../protocols/containerd.ts'
import { RunningContainer, type SavedContainer } from '../../runtime/containerd/core/container.ts'
import { namespacesDirectory } from '../../runtime/containerd/core/image-store.ts'
import type { Machine } from '../../simulation/machine.ts'

/** Encoded twice, it still fits one input. */
const maxBytes = 5_000_000

/** A script that recreates the laptop's Docker images, names what it leaves out, and deletes itself. Empty if there are none. */
export function imageScript({ disk }: Machine): string {
  const lines: string[] = []
  let remainingBytes = maxBytes
  for (const path of disk.list(`${namespacesDirectory}moby/images/`)) {
    const image = disk.read(path) as StoredImage
    if (image.repoTags.length === 0) continue
    const archive = savedImage(image)
    if (archive.length > remainingBytes)
      lines.push(
        `echo Not copied, because the limit is ${maxBytes / 1e6} MB: ${singleQuote(image.repoTags.join())} >&2`,
      )
    else {
      remainingBytes -= archive.length
      lines.push(`base64 -d <<< '${encodeBase64(archive)}' | docker load`)
    }
  }
  for (const path of disk.list(RunningContainer.folder)) {
    const { state, config } = (disk.read(path) as SavedContainer).container
    if (state === 'CONTAINER_RUNNING')
      lines.push(`echo Containers are not copied. If you need it, run ${singleQuote(config.image)} again. >&2`)
  }
  return lines.length === 0 ? '' : `${lines.join('\n')}\nrm -f "$0"\n`
}
