// The mock responds as GitHub's REST API documents it.
import { expect, it, vi } from 'vitest'
import { downloadFile, githubTree } from './github-tree.ts'

const commit = 'c0ffee00'.repeat(5)
const api = 'https://api.github.com/repos/o/r'
const raw = `https://raw.githubusercontent.com/o/r/${commit}`
const pointer = `version https://git-lfs.github.com/spec/v1\noid sha256:${'0'.repeat(64)}\nsize 3\n`
const files = { 'one/index.json': '{}', 'shared/setup.sh': 'true', 'shared/a.png': pointer, 'shared/b.png': pointer }
const links = { 'one/setup.sh': '../shared/setup.sh', 'one/assets': '../shared', 'other/unused': 'x' }

/** `failures` are the first responses for index.json. Returns the requested URLs. */
function mockGitHub(failures: ResponseInit[] = []): string[] {
  const tree = [
    ...Object.keys(files).map((path) => ({ path, type: 'blob', mode: '100644' })),
    ...Object.keys(links).map((path) => ({ path, type: 'blob', mode: '120000' })),
  ]
  const bodies: Record<string, string> = {
    ...Object.fromEntries(['HEAD', 'main', 'fix%2Ftypo'].map((ref) => [`${api}/commits/${ref}`, commit])),
    [`${api}/git/trees/${commit}?recursive=1`]: JSON.stringify({ tree }),
    ...Object.fromEntries(Object.entries({ ...files, ...links }).map(([path, text]) => [`${raw}/${path}`, text])),
    [`https://media.githubusercontent.com/media/o/r/${commit}/shared/a.png`]: 'PNG',
  }
  const requests: string[] = []
  vi.stubGlobal('fetch', async (url: string) => {
    requests.push(url)
    if (url.endsWith('index.json') && failures.length > 0) return new Response('', failures.shift())
    const missing = url.startsWith(`${api}/commits/`) ? 422 : 404
    return new Response(bodies[url] ?? '', { status: url in bodies ? 200 : missing })
  })
  return requests
}

const open = (path: string, signal = new AbortController().signal) =>
  githubTree(new URL(`https://github.com/${path}`), { signal, onProgress: () => {} })

it.each([
  ['o/r.git', 'o/r', 'one/index.json', 2],
  ['o/r/tree/main/one/', 'o/r/one', 'index.json', 2],
  ['o/r/blob/main/one/index.json', 'o/r/one', 'index.json', 2],
  ['o/r/tree/fix/typo/one', 'o/r/one', 'index.json', 3],
  [`o/r/tree/${commit}/one`, 'o/r/one', 'index.json', 1],
])('%s is pinned to its commit', async (path, name, index, apiRequests) => {
  const requests = mockGitHub()
  const tree = await open(path)
  expect(tree.name).toBe(name)
  expect([...tree.files.keys()]).toEqual([index])
  expect(tree.urls?.get(index)).toBe(`${raw}/one/index.json`)
  expect(requests.filter((url) => url.startsWith(api))).toHaveLength(apiRequests)
})

it.each(['o/r/tree/none/one', 'o/private'])('%s is reported as missing', async (path) => {
  mockGitHub()
  await expect(open(path)).rejects.toThrow('there is no public repository with this name and branch')
})

it('follows links out of the imported directory, and downloads no other link', async () => {
  const requests = mockGitHub()
  const { urls = [] } = await open('o/r/tree/main/one')
  expect(Object.fromEntries(urls)).toEqual({
    'index.json': `${raw}/one/index.json`,
    'setup.sh': `${raw}/shared/setup.sh`,
    'assets/setup.sh': `${raw}/shared/setup.sh`,
    'assets/a.png': `${raw}/shared/a.png`,
    'assets/b.png': `${raw}/shared/b.png`,
  })
  expect(requests).not.toContain(`${raw}/other/unused`)
})

it('downloads the content behind a Git LFS pointer, or says that it cannot', async () => {
  mockGitHub()
  expect(new TextDecoder().decode(await downloadFile(`${raw}/shared/a.png`))).toBe('PNG')
  await expect(downloadFile(`${raw}/shared/b.png`)).rejects.toThrow('stored in Git LFS and could not be downloaded')
})

const throttled = { status: 429 }
const usedUp = 'the rate limit is used up'
it.each<[ResponseInit[], number, string]>([
  [[throttled, throttled], 3000, 'o/r/one'],
  [[{ status: 403, headers: { 'retry-after': '30' } }], 30_000, 'o/r/one'],
  [Array(5).fill(throttled), 15_000, usedUp],
  [[{ status: 429, headers: { 'retry-after': '3600' } }], 0, usedUp],
  [[{ status: 403, headers: { 'x-ratelimit-remaining': '0' } }], 0, usedUp],
  [[{ status: 403 }], 0, 'HTTP 403'],
])('after the responses %j, waits %i ms and ends with "%s"', async (failures, waitedMs, result) => {
  mockGitHub([...failures])
  let totalMs = 0
  vi.stubGlobal('setTimeout', (resume: () => void, ms: number) => {
    totalMs += ms
    resume()
  })
  expect(await open('o/r/tree/main/one').then(({ name }) => name, String)).toContain(result)
  expect(totalMs).toBe(waitedMs)
})

it('can be canceled while it waits', async () => {
  mockGitHub([throttled])
  const controller = new AbortController()
  vi.stubGlobal('setTimeout', () => queueMicrotask(() => controller.abort(new Error('canceled'))))
  await expect(open('o/r', controller.signal)).rejects.toThrow('canceled')
})
