// Builds a local directory, or one in a GitHub repository: `https://github.com/OWNER/REPO/DIRECTORY?ref=TAG`.
import { DownloadError, download } from '#workers/os/net/download.ts'
import type { GitSnapshot } from '#workers/protocols/internet.ts'
import type { Host } from '#workers/simulation/host.ts'
import { fail } from '../errors.ts'
import { buildKustomization } from './build.ts'

const github = /^(?:https?:\/\/)?github\.com\/([^/]+\/[^/?]+)\/*([^?]*)(?:\?(.*))?$/

export async function buildTarget(
  host: Host,
  target: string,
  warn: (text: string) => void,
  isOpen = false,
): Promise<string> {
  const [, repository, directory = '', query = ''] = github.exec(target) ?? []
  if (repository === undefined) return buildKustomization(host, target, warn, isOpen)
  const text = await download(host, `https://github.com/${repository}/git-upload-pack?${query}`).catch(
    (error: unknown) => {
      if (!(error instanceof DownloadError)) throw error
      return fail(
        `failed to fetch https://github.com/${repository}: ${error.message}${error.notice ? `\n${error.notice}` : ''}`,
      )
    },
  )
  const clone = `/tmp/kustomize-${host.random.hex(10)}`
  for (const [path, content] of Object.entries((JSON.parse(text) as GitSnapshot).files))
    host.disk.write(`${clone}/${path}`, content)
  try {
    return buildKustomization(host, `${clone}/${directory}`, warn, isOpen)
  } finally {
    host.disk.remove(clone)
  }
}
