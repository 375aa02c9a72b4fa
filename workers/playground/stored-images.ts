import type { StoredImage } from '../protocols/containerd.ts'
import type { Machine } from '../simulation/machine.ts'

/** The images that a machine has for its pods, whether its runtime is containerd or Docker. */
export function storedImages({ disk }: Machine): StoredImage[] {
  return ['images/', 'namespaces/moby/images/']
    .flatMap((directory) => disk.list(`/var/lib/containerd/${directory}`))
    .map((path) => disk.read(path) as StoredImage)
    .filter((image) => Array.isArray(image?.repoTags))
}
