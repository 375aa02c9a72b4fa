// Lists one commit of a GitHub repository. A lesson's files are downloaded from that commit when the lesson is opened.
import { checkCourseSize } from '../../../../lesson/archive.ts'
import { JsonField } from '../../../../lesson/json-field.ts'
import { isLfsPointer, joinPath, LessonError, lessonLimits, parseJson } from '../../../../lesson/lesson-files.ts'
import { resolveLinks } from '../../../../lesson/symbolic-links.ts'
import { download, downloadIfPresent, forEachLimited, urlOf } from './download.ts'
import type { ImportControl, Tree } from './tree.ts'

const address = /^https:\/\/github\.com\/([\w.-]+\/[\w.-]+?)(?:\.git)?(?:\/(?:tree|blob)\/(.+?))?\/?$/
const commitId = /^[0-9a-f]{40}$/
const rawOrigin = 'https://raw.githubusercontent.com/'
const lfsOrigin = 'https://media.githubusercontent.com/media/'
const linkMode = '120000'
/** Each part of a branch name costs one of the 60 API requests that an address gets per hour. */
const maxBranchParts = 4

export function isGitHub(url: URL): boolean {
  return url.hostname === 'github.com'
}

export async function githubTree(url: URL, { signal, onProgress }: ImportControl): Promise<Tree> {
  const [, repository, location = 'HEAD'] = address.exec(url.origin + url.pathname) ?? []
  if (!repository)
    throw new LessonError(url.href, 'expected https://github.com/OWNER/REPOSITORY[/tree/BRANCH/DIRECTORY]')
  const { commit, path } = await findCommit(url, repository, decodeURIComponent(location).split('/'), signal)
  const directory = path.replace(/(^|\/)(index|structure)\.json$/, '')
  const prefix = directory === '' ? '' : `${directory}/`
  const root = `${rawOrigin}${repository}/${commit}/`
  const api = `https://api.github.com/repos/${repository}/git/trees/${commit}?recursive=1`
  const listing = new JsonField(api, parseJson(api, new TextDecoder().decode(await download(api, 20e6, signal))))
  if (listing.get('truncated').value === true)
    throw new LessonError(url.href, 'the repository has too many files to list. Download the directory as a zip')
  const blobs = listing
    .get('tree')
    .items()
    .filter((entry) => entry.get('type').value === 'blob')
    .map((entry) => ({ path: entry.get('path').string(), isLink: entry.get('mode').value === linkMode }))
  const { files: regular, links } = await reachable(blobs, directory, root, signal)
  const targets = [...resolveLinks(url.href, regular, links)].filter(([one]) => one.startsWith(prefix))
  const urls = new Map(targets.map(([one, target]) => [one.slice(prefix.length), urlOf(root, target)]))
  checkCourseSize(url.href, urls.size, 0)
  const files = new Map<string, Uint8Array>()
  await forEachLimited(
    [...urls].filter(([one]) => /(^|\/)(index|structure)\.json$/.test(one)),
    async ([one, fileUrl]) => {
      files.set(one, await downloadFile(fileUrl, signal))
      onProgress(files.size)
    },
  )
  return { name: `${repository}/${directory}`.replace(/\/$/, ''), paths: [...urls.keys()], files, urls, url: url.href }
}

/** Downloads a file of a repository, from Git LFS if the repository holds only a pointer to it. */
export async function downloadFile(url: string, signal?: AbortSignal): Promise<Uint8Array> {
  const bytes = await download(url, lessonLimits.totalBytes, signal)
  if (!isLfsPointer(bytes)) return bytes
  return download(url.replace(rawOrigin, lfsOrigin), lessonLimits.totalBytes, signal).catch((error: Error) => {
    signal?.throwIfAborted()
    throw new LessonError(url, `the file is stored in Git LFS and could not be downloaded (${error.message})`)
  })
}

/** A URL does not show where the branch ends and the directory begins. Git allows only one of `a` and `a/b` as a branch. */
async function findCommit(
  url: URL,
  repository: string,
  parts: readonly string[],
  signal: AbortSignal,
): Promise<{ commit: string; path: string }> {
  for (let length = 1; length <= Math.min(parts.length, maxBranchParts); length++) {
    const [ref, path] = [parts.slice(0, length).join('/'), parts.slice(length).join('/')]
    if (commitId.test(ref)) return { commit: ref, path }
    const api = `https://api.github.com/repos/${repository}/commits/${encodeURIComponent(ref)}`
    // 404 means that the repository is missing, and 422 that the ref is.
    const options = { accept: 'application/vnd.github.sha', absentStatuses: [404, 422] }
    const bytes = await downloadIfPresent(api, 1000, signal, options)
    if (!bytes) continue
    const commit = new TextDecoder().decode(bytes).trim()
    if (!commitId.test(commit)) throw new LessonError(api, 'the response is not a commit ID')
    return { commit, path }
  }
  throw new LessonError(url.href, 'there is no public repository with this name and branch')
}

/** The files in `directory` and behind its links, and the targets of those links. Other links are not downloaded. */
async function reachable(
  blobs: readonly { readonly path: string; readonly isLink: boolean }[],
  directory: string,
  root: string,
  signal: AbortSignal,
): Promise<{ files: string[]; links: Map<string, string> }> {
  const files = new Set<string>()
  const links = new Map<string, string>()
  for (let wanted = [directory]; wanted.length > 0; ) {
    const found = blobs.filter(({ path }) =>
      wanted.some((one) => one === '' || `${path}/`.startsWith(`${one}/`) || one.startsWith(`${path}/`)),
    )
    for (const { path } of found.filter(({ isLink }) => !isLink)) files.add(path)
    const next: string[] = []
    await forEachLimited(
      found.filter(({ path, isLink }) => isLink && !links.has(path)),
      async ({ path }) => {
        const target = new TextDecoder().decode(await download(urlOf(root, path), lessonLimits.textBytes, signal))
        links.set(path, target)
        const resolved = joinPath(path, `../${target}`)
        if (resolved) next.push(resolved)
      },
    )
    wanted = next
  }
  return { files: [...files], links }
}
