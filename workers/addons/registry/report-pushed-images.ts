// Reads the directories that oci/registry-server.ts writes. That module loads lazily, and this one runs at boot too.
import { at, parseJson, stringAt } from '../../apimachinery/json-value.ts'
import type { FileSystem } from '../../os/fs/file-system.ts'
import { type ImageReport, imagesTopic, pushedStore, type ReportedImage } from '../../protocols/image-report.ts'
import type { Host } from '../../simulation/host.ts'

/** Has one directory for each registry's domain. */
export const userImagesRoot = '/var/lib/user-images'

export function reportPushedImages({ disk: { fs }, trace, machine }: Host): void {
  const images = fs
    .tryReaddir(userImagesRoot)
    .flatMap((domain) => imagesIn(fs, `${userImagesRoot}/${domain}/repositories`, domain))
  trace.state({ machine: machine.name, store: pushedStore, images } satisfies ImageReport, imagesTopic)
}

function imagesIn(fs: FileSystem, directory: string, repository: string): ReportedImage[] {
  const own = fs.tryReaddir(`${directory}/_tags`).map((tag) => {
    const digest = fs.tryRead(`${directory}/_tags/${tag}`)
    const manifest = parseJson(fs.tryRead(`${directory}/_manifests/${digest}`) ?? '')
    const id = stringAt(at(manifest, 'config'), 'digest')
    return { id, repoTags: [`${repository}:${tag}`], repoDigests: [`${repository}@${digest}`] }
  })
  const nested = fs.tryReaddir(directory).filter((name) => !name.startsWith('_'))
  return [...own, ...nested.flatMap((name) => imagesIn(fs, `${directory}/${name}`, `${repository}/${name}`))]
}
