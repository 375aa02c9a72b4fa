// The tree's listing, commands and zips against a real worker, without a browser.
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { beforeAll, expect, it } from 'vitest'
import { isUnreadDraft } from '../../common/recording/unread-drafts.ts'
import {
  mkdirLine,
  moveLine,
  onMachine,
  parseName,
  removeLine,
} from '../../src/features/manifest-editor/tree/file-lines.ts'
import { isLesson, packFolder, readFolder } from '../../src/features/manifest-editor/tree/read-folder.ts'
import { rowsOf } from '../../src/features/manifest-editor/tree/tree-rows.ts'
import { zipFiles } from '../../src/features/manifest-editor/tree/zip-files.ts'
import { TestRun } from '../../workers/playground/saved/testing/test-run.ts'

let run: TestRun
beforeAll(async () => {
  run = await TestRun.start(1)
  await run.sh(String.raw`mkdir -p app/empty; printf '\377\0' > app/10.bin; echo hi > app/9.sh; chmod 755 app/9.sh`)
  await run.sh('ln -s 9.sh app/link; cp .kube/config admin.conf; cp etcd-pki/*.key my.key; touch .env; mkdir -m 0 shut')
  const save = { text: 'secret', base: undefined, origin: { isCarried: true } }
  await run.api.syncFiles([{ id: 'draft', name: 'draft.txt', isKnown: false, save }])
}, 180_000)

async function ownPaths(unfolded: string[], machine?: string): Promise<string[]> {
  const listing = await run.api.listFiles({ unfolded, machine })
  return rowsOf(listing?.directories ?? new Map(), unfolded).flatMap(({ path, isQuiet }) => (isQuiet ? [] : path))
}

it('lists only unfolded directories, and does not read a draft', async () => {
  expect((await ownPaths(['app'])).join(' ')).toBe(
    'app app/empty app/9.sh app/10.bin app/link shut admin.conf draft.txt my.key',
  )
  const listing = await run.api.listFiles({ unfolded: ['app/empty', 'shut'] })
  expect(Object.fromEntries(listing?.directories ?? [])).toEqual({ '': expect.any(Array), shut: 'unreadable' })
  expect(await run.api.listFiles({ unfolded: [], knownVersion: listing?.version })).toBeUndefined()
  await run.api.exportFiles({ name: '' })
  expect((await run.api.recording()).inputs.filter(isUnreadDraft)).toHaveLength(1)
})

it("zips the user's files with their bytes and modes, and both sides of a conflict", async () => {
  const drafts = [
    { name: 'draft.txt', text: 'typed' },
    { name: 'app/9.sh', text: 'hi\n' },
  ]
  const { zip = new Uint8Array(), ...leftOut } = zipFiles('', await run.api.exportFiles({ name: '' }), drafts)
  expect(leftOut).toEqual({ credentials: ['admin.conf', 'my.key'], unread: ['shut'] })
  const bytes = Buffer.from(zip)
  // In the central directory, the mode is 6 bytes before the name.
  const modeOf = (name: string) => bytes.readUInt16LE(bytes.lastIndexOf(`${name}PK`) - 6).toString(8)
  const entries = Object.entries(unzipSync(zip))
  expect(
    entries.map(([name, data]) => [name.replace('wheelhouse-files/', ''), modeOf(name), strFromU8(data, true)]),
  ).toEqual([
    ['.env', '100644', ''],
    ['app/', '40755', ''],
    ['app/10.bin', '100644', '\xff\0'],
    ['app/9.sh', '100755', 'hi\n'],
    ['app/empty/', '40755', ''],
    ['app/link', '120777', '9.sh'],
    ['draft.txt', '100644', 'secret'],
    ['draft-2.txt', '100644', 'typed'],
  ])
})

it.each([undefined, 'worker-1'])('names stay text in commands that can be undone, on machine %s', async (machine) => {
  const name = `-it's $(touch x) "*" 한글`
  const before = await ownPaths([], machine)
  for (const [line, added] of [
    [mkdirLine(name), [name]],
    [moveLine(name, `new/${name}`), ['new', `new/${name}`]],
    [removeLine('new', true), []],
  ] as const) {
    await run.sh(onMachine(line, machine))
    expect((await ownPaths(['new'], machine)).sort()).toEqual([...before, ...added].sort())
    const { inputs, changes } = await run.api.recording(undefined, 'none')
    expect(changes, line).toContain(inputs.length - 1)
  }
})

it('a rename replaces no file, and stays in the home directory', async () => {
  expect(await run.sh(`${moveLine('.env', 'app/9.sh')} || cat app/9.sh`)).toMatch(/not replacing.*\nhi$/)
  expect(['', '.', '..', '../a', '/etc/a', 'a/', '~/'].flatMap((typed) => parseName(typed) ?? [])).toEqual([])
  expect([' ~/a/b.yaml ', './a', '.env'].map(parseName)).toEqual(['a/b.yaml', 'a', '.env'])
})

it.each([
  [['a.yaml', 'base/b.yaml'], 'shop: a.yaml,base/b.yaml'],
  [['app/base/b.yaml', '__MACOSX/app/._b', '.DS_Store'], 'app: base/b.yaml'],
  [['app\\a.yaml', 'app\\base\\b.yaml'], 'app: a.yaml,base/b.yaml'],
  [['web/Chart.yaml', 'web/files/index.json'], 'web: Chart.yaml,files/index.json'],
  [['app/src/locales/index.json'], 'app: src/locales/index.json'],
  [['course/one/index.json'], 'lesson'],
])('a zip of %j is read as %s', async (paths, expected) => {
  const content = (path: string) =>
    path.includes('locales') ? { title: 'Shop' } : { details: { steps: [{ text: 'a.md' }] } }
  const zip = zipSync(Object.fromEntries(paths.map((path) => [path, strToU8(JSON.stringify(content(path)))])))
  const folder = await readFolder(new File([new Uint8Array(zip)], 'shop.ZIP'))
  expect((await isLesson(folder)) ? 'lesson' : `${folder.name}: ${folder.files.map(([path]) => path).join()}`).toBe(
    expected,
  )
})

it('a zipped script stays executable', async () => {
  const zip = zipSync({ 'a.sh': [strToU8('echo ran'), { os: 3, attrs: 0o100755 * 2 ** 16 }], 'b.txt': strToU8('') })
  const packed = await packFolder(await readFolder(new File([new Uint8Array(zip)], 'tools.zip')))
  await run.api.submit({ type: 'file', name: 'tools/', base64: Buffer.from(packed?.zip ?? []).toString('base64') })
  expect(await run.sh('stat -c %a ~/tools/*')).toBe('755\n644')
})
