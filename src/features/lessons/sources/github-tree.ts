// Lists a GitHub repository with one API request. A lesson's files are downloaded when it is opened.
import { checkCourseSize } from '../../../../lesson/archive.ts'
import { JsonField } from '../../../../lesson/json-field.ts'
import { LessonError, lessonLimits, parseJson } from '../../../../lesson/lesson-files.ts'
import { download, forEachLimited, urlOf } from './download.ts'
import type { ImportControl, Tree } from './tree.ts'

const address = /^https:\/\/github\.com\/([\w.-]+\/[\w.-]+?)(?:\.git)?(?:\/(?:tree|blob)\/([^/]+)(?:\/(.*?))?)?\/?$/

export function isGitHub(url: URL): boolean {
  return url.hostname === 'github.com'
}

export async function githubTree(url: URL, { signal, onProgress }: ImportControl): Promise<Tree> {
  const [, repository, ref = 'HEAD', path = ''] = address.exec(url.origin + url.pathname) ?? []
  if (!repository)
    throw new LessonError(url.href, 'expected https://github.com/OWNER/REPOSITORY[/tree/BRANCH/DIRECTORY]')
  const directory = decodeURIComponent(path).replace(/(^|\/)(index|structure)\.json$/, '')
  const prefix = directory === '' ? '' : `${directory}/`
  const api = `https://api.github.com/repos/${repository}/git/trees/${ref}?recursive=1`
  const listing = new JsonField(api, parseJson(api, new TextDecoder().decode(await download(api, 20e6, signal))))
  if (listing.get('truncated').value === true)
    throw new LessonError(url.href, 'the repository has too many files to list. Download the directory as a zip')
  const paths = listing
    .get('tree')
    .items()
    .filter((entry) => entry.get('type').value === 'blob')
    .map((entry) => entry.get('path').string())
    .filter((one) => one.startsWith(prefix))
    .map((one) => one.slice(prefix.length))
  checkCourseSize(url.href, paths.length, 0)
  const base = urlOf(`https://raw.githubusercontent.com/${repository}/${ref}/`, prefix)
  const files = new Map<string, Uint8Array>()
  await forEachLimited(
    paths.filter((one) => /(^|\/)(index|structure)\.json$/.test(one)),
    async (one) => {
      files.set(one, await download(urlOf(base, one), lessonLimits.totalBytes, signal))
      onProgress(files.size)
    },
  )
  return { name: `${repository}/${directory}`.replace(/\/$/, ''), paths, files, base, url: url.href }
}
