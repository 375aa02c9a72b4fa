// Plants a mark in each file, and looks for the marks in the bytes of a link.
import { gunzipSync, inflateRawSync } from 'node:zlib'
import { strToU8, unzipSync, zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { withoutUnreadDrafts } from '../../common/recording/unread-drafts.ts'
import { homeInputs } from '../../src/features/builder/home-inputs.ts'
import { packRun } from '../../src/features/share/run-link.ts'
import { TestRun } from '../../workers/playground/saved/testing/test-run.ts'

const mark = (name: string) => `MARK[${name}]`

async function share({ api }: TestRun) {
  const { recording, omitted } = withoutUnreadDrafts(await api.recording())
  const link = await packRun({ recording, view: {}, name: '' }, Number.POSITIVE_INFINITY)
  const texts = [inflateRawSync(Buffer.from(link.slice(4), 'base64url')).toString()]
  const { inputs, base, checkpoint } = JSON.parse(texts[0] ?? '')
  for (const { state } of [base, checkpoint].filter(Boolean))
    texts.push(gunzipSync(Buffer.from(state.split('.')[0], 'base64')).toString())
  for (const { name, base64 = '' } of inputs) {
    const bytes = Buffer.from(base64, 'base64')
    for (const content of name?.endsWith('/') ? Object.values(unzipSync(bytes)) : [bytes])
      texts.push(Buffer.from(content).toString())
  }
  const marks = [...new Set([...texts.join().matchAll(/MARK\[(.*?)\]/g)].map(([, name]) => name))].sort()
  return { marks, omitted, recording, ...(await api.sharedContents(recording)) }
}

it('a link has no text of a file that Share does not list', async () => {
  const run = await TestRun.start(1)
  const project = ['app.yaml', '.env', '.private/notes.txt', 'baked.txt']
  const zip = zipSync(Object.fromEntries(project.map((name) => [name, strToU8(mark(`shop/${name}`))])))
  for (const { atMs: _, ...input } of homeInputs([
    { name: 'copied', mode: 0o100644, content: strToU8(mark('copied')) },
  ]))
    await run.api.submit(input)
  await run.api.submit({ type: 'file', name: 'shop/', base64: Buffer.from(zip).toString('base64') })
  await run.api.submit({ type: 'file', name: 'blob.bin', base64: btoa(`\0${mark('blob.bin')}`) })
  await run.api.submit({ type: 'save', name: 'typed.txt', text: mark('typed.txt') })
  await run.api.submit({ type: 'apply', file: 'dry.yaml', text: `# ${mark('dry.yaml')}`, dryRun: true, savesTo: '' })
  await run.api.submit({ type: 'exec', line: 'mkdir .hidden; cd .hidden; nano note', terminal: 1 })
  await run.sh('sleep 1')
  await run.api.input(`${JSON.stringify({ save: mark('.hidden/note'), path: 'note', quit: true })}\n`, 1)
  await run.sh(
    `echo '${mark('/tmp/echoed')}' > /tmp/echoed; ssh worker-1 "echo '${mark('worker-1:/tmp/far')}' > /tmp/far"`,
  )
  await run.sh(String.raw`printf 'FROM nginx\nCOPY baked.txt /app/' | docker build -t own:1 -f - shop`)
  await run.sh('rm -r shop/.env shop/baked.txt typed.txt .hidden')
  const planted = [
    ...project.map((name) => `shop/${name}`),
    'copied',
    'blob.bin',
    'typed.txt',
    'dry.yaml',
    '.hidden/note',
    '/tmp/echoed',
    'worker-1:/tmp/far',
  ]
  for (const one of [run, await TestRun.restore(await run.api.recording())]) {
    const { marks, files, images, credentials, recording } = await share(one)
    expect(recording.checkpoint).toBeDefined()
    expect(marks).toEqual(planted.toSorted())
    expect(files.map(({ name }) => name).sort()).toEqual(marks)
    expect(files.flatMap(({ name, isDeleted }) => (isDeleted ? name : []))).toEqual([
      'shop/.env',
      'shop/baked.txt',
      'typed.txt',
      '.hidden/note',
    ])
    expect(images).toEqual([{ name: 'own:1', files: ['/app/baked.txt'] }])
    expect(credentials).toEqual(['shop/.env'])
  }
}, 180_000)

it('a draft that 1.0 left out of links stays out until it is read, also after docker build', async () => {
  const run = await TestRun.start(1)
  for (const name of ['unread', 'removed', 'overwritten', 'printed', 'extended', 'applied', 'later', 'app/built'])
    await run.api.submit({ type: 'save', name, text: `# ${mark(name)}\n`, isCarried: true })
  await run.sh('ls -l; kubectl get nodes; kubectl apply -f applied')
  await run.sh('rm removed && echo > overwritten && cat overwritten printed && echo >> extended')
  expect(await run.api.userFiles()).toEqual(['applied', 'extended', 'overwritten', 'printed'])
  expect((await TestRun.open((await share(run)).recording)).replayed).toBe('same')
  await run.sh(String.raw`printf 'FROM nginx\nCOPY . /app' | docker build -t own -f - app`)
  expect(await run.sh('docker run own cat /app/built')).toContain('MARK')
  const { marks, omitted, recording } = await share(run)
  expect(marks).toEqual(['applied', 'extended', 'printed'])
  expect(omitted).toContain('app/built')
  expect(JSON.stringify(recording)).not.toContain('unread')

  const restored = await TestRun.restore(await run.api.recording())
  expect(await restored.sh('cat later')).toBe('# MARK[later]')
  expect((await share(restored)).marks).toEqual(['applied', 'extended', 'later', 'printed'])
}, 180_000)
