// The contents of images that are not cluster components. Loaded when the first such container starts.

import { genericImage, serveDeclaredPorts } from '../../images/generic.ts'
import {
  busybox,
  cachedContents,
  entrypointFile,
  type ImageContents,
  ownProgram,
  userlands,
} from '../../images/image-contents.ts'
import { behaviourOf } from '../../images/images.ts'
import { alpine } from '../../images/operating-systems.ts'
import { binaries } from '../../os/fs/executable.ts'
import { buildImage } from '../../os/fs/image.ts'
import { debian } from '../../os/packages/system-image.ts'
import type { StoredImage } from '../../protocols/containerd.ts'

export { withMachineParts } from './confinement.ts'

export function contentsOf(image: StoredImage): ImageContents {
  const isAlpine = /:[^/]*alpine/.test(image.repoTags[0] ?? '')
  return cachedContents(`${image.repository} ${isAlpine}`, () => {
    const behavior = behaviourOf(image.repository)
    const { userland, commands, tools = image.repository.endsWith('/kubectl') ? ['kubectl'] : [] } = behavior
    const distribution = behavior.distribution ?? (isAlpine ? alpine : userland === 'busybox' ? busybox : debian)
    const programs = Object.keys(commands)
    const root = buildImage(
      {
        ...binaries('/usr/bin', tools),
        ...binaries(behavior.binDirectory ?? '/usr/local/bin', programs),
        ...entrypointFile(image, programs),
        ...behavior.files,
      },
      userland === 'none' ? undefined : userlands[userland](distribution),
    )
    if (behavior !== genericImage)
      return { ...behavior, root, assumeProgram: (command) => ownProgram(command, programs) }
    // The files of an unknown image are unknown too: any plausible command is taken to be its server.
    return {
      ...behavior,
      root,
      commands: { server: serveDeclaredPorts },
      assumeProgram: (command) => (/^\S+$/.test(command) ? 'server' : undefined),
    }
  })
}
