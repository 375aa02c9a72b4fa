// A step that needs something that the simulation lacks becomes a stand-in layer: the build goes on without the step's full result.
// From then on, a missing file or program may be part of that result, so it is no longer an error.
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { binary } from '#workers/os/fs/executable.ts'
import { basename } from '#workers/os/fs/path.ts'
import type { CopySource, StoredImage } from '#workers/protocols/containerd.ts'
import { hasStandInLayer, standInProgram } from '#workers/protocols/registry.ts'
import { directorySource, textSource } from './copy-sources.ts'
import type { Stage } from './dockerfile.ts'

/** Programs of real base images that their models lack. */
const systemCommand =
  /^(ldconfig|ldd|locale|localedef|update-[\w.-]+|dpkg-[\w-]+|debconf[\w-]*|chpasswd|passwd|gpasswd|chsh|deluser|delgroup|perl|unzip|bzip2|bunzip2|unxz|dos2unix|crontab|install|mkfifo|mknod|gosu)$/
const missingInput =
  /no such file|not found|nonexistent|does not exist|can't (cd|open)|cannot find|not a directory|(invalid|unknown) (user|group)|\b(tar|gzip|unzip|gpg): |did not match/i
const directoryName =
  /^(dist|build|out|output|publish|public|static|standalone|target|bin|lib|classes|vendor|wheels|install|node_modules|site-packages|\.?venv|\.next|\.local|html|[A-Z]+-INF)$/

export const placeholderText = binary(standInProgram)

export function hasUnknownFiles(image: StoredImage): boolean {
  return image.standIn === 'image' || hasStandInLayer(image.config.Labels)
}

/** A command that an image without a model lacks, such as npm, may well run in another image. */
export function explainSkipped(image: StoredImage, feature: string): string {
  const [base = image.repository] = (image.base ?? image).repoTags
  return image.standIn === 'image' && !feature.includes(' ')
    ? `the base image ${base} is a stand-in, so ${feature} did not run`
    : notSupported(feature)
}

/** Why a RUN that failed with `output` might succeed in the real image. Undefined if it would fail there too. */
export function explainFailure(image: StoredImage, output: string, hasMounts: boolean): string | undefined {
  const command = [...output.matchAll(/(?:^|\s)([^\s:/]+): (?:command )?not found$/gm)].at(-1)?.[1]
  if (command && (image.standIn || systemCommand.test(command))) return explainSkipped(image, command)
  return (hasMounts || hasUnknownFiles(image)) && missingInput.test(output)
    ? 'the step needs files that the simulated image lacks'
    : undefined
}

/** Replaces a source of `COPY --from` that was not produced. Whether it is a directory is inferred from its name and its use in `stage`. */
export function placeholderFor(pattern: string, destination: string, stage: Stage): CopySource {
  const name = basename(pattern).replaceAll(/[*?]+/g, standInProgram)
  const hasExtension = /.\.[a-z]\w*$/i.test(name)
  if (!hasExtension && /\/(html|www|htdocs)(\/|$)/.test(destination))
    return directorySource(name, [textSource('index.html', 'A stand-in page: the build of this site was skipped.\n')])
  const isUsedAsDirectory = stage.steps.some(({ name, rest }) =>
    name === 'WORKDIR' ? `${rest}/`.startsWith(`${destination}/`) : rest.includes(` ${destination}/`),
  )
  return /\/\.?$/.test(pattern) || directoryName.test(name) || (isUsedAsDirectory && !hasExtension)
    ? directorySource(name, [])
    : textSource(name, placeholderText, 0o755)
}
