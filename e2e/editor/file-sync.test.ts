// The page's buffers against a real worker, without a browser.
import { beforeAll, describe, expect, it } from 'vitest'
import { isUnreadDraft } from '../../common/recording/unread-drafts.ts'
import { planMove } from '../../src/bridge/undo/plan-move.ts'
import { createBuffers } from '../../src/state/files/buffers.ts'
import { FileSync } from '../../src/state/files/file-sync.ts'
import type { Undone } from '../../src/state/time/branches.ts'
import { TestRun } from '../../workers/playground/saved/testing/test-run.ts'

let lastId = 0

class Editor {
  readonly buffers = createBuffers(() => `id-${++lastId}`)
  readonly sync: FileSync
  run: TestRun
  undone: Undone | undefined

  constructor(run: TestRun) {
    this.run = run
    this.sync = new FileSync(this.buffers, (open) => this.run.api.syncFiles(open))
  }

  get tabs() {
    return this.buffers.store.getState().files.map(({ name, text, phase }) => `${name}: ${phase ?? text}`)
  }

  async sh(line: string) {
    if (!this.sync.isCurrent) await this.sync.refresh()
    await this.sync.save()
    const output = await this.run.sh(line)
    if (this.run.frame.hasFileChanges) await this.sync.refresh()
    return output
  }

  async nano(command: string, path: string, save: string) {
    await this.sh('true')
    await this.run.api.submit({ type: 'exec', line: `${command} ${path}`, terminal: 1 })
    await this.sh('sleep 1')
    await this.run.api.input(`${JSON.stringify({ save, path, quit: true })}\n`, 1)
    await this.sh('sleep 1')
  }

  async move(direction: 'undo' | 'redo') {
    const to = planMove(direction, { run: await this.run.api.recording(undefined, 'none'), undone: this.undone })
    this.undone = to?.undone
    this.sync.followInputs(this.run.api.inputs)
    this.sync.rewind()
    this.run = await TestRun.open(to?.run)
    this.sync.followInputs(this.run.api.inputs, true)
    await this.sync.refresh()
  }
}

describe('one set of files', () => {
  let run: TestRun
  beforeAll(async () => {
    run = await TestRun.start(1)
  }, 120_000)

  it('a command reads what was typed, and the tab follows a change, a move and a deletion', async () => {
    const editor = new Editor(run)
    editor.buffers.add("my app/it's $(one).txt", 'a\r\n')
    expect(await editor.sh('cat my*/*; stat -c %U:%s my*/*')).toBe('a\r\nuser:3')
    await editor.sh('sed -i s/a/b/ my*/*')
    await editor.sh('mv "my app" moved')
    expect(editor.tabs).toEqual(["moved/it's $(one).txt: b\r\n"])
    await editor.sh('rm moved/*')
    expect(await editor.sh('ls moved')).toBe('')
    expect(editor.tabs).toEqual(["moved/it's $(one).txt: deleted"])
  })

  it('a new buffer never overwrites a file', async () => {
    const editor = new Editor(run)
    await editor.sh('echo first > new.txt; echo second > new-2.txt')
    editor.buffers.add('new.txt', 'third')
    expect(await editor.sh('cat new.txt new-2.txt new-3.txt')).toBe('first\nsecond\nthird')
  })

  it.each(['buffer', 'file'] as const)('both texts stay until the user chooses the %s', async (winner) => {
    const editor = new Editor(run)
    const id = editor.buffers.add(winner, 'first')
    await editor.sh('true')
    // The page has not heard of this change when it saves.
    await run.sh(`printf command > ${winner}`)
    editor.buffers.edit(id, 'typed')
    expect(await editor.sh(`cat ${winner}`)).toBe('command')
    expect(editor.tabs).toEqual([`${winner}: typed`])
    for (const buffer of editor.buffers.store.getState().files) editor.sync.choose(buffer, winner)
    const texts = [await editor.sh(`cat ${winner}`), editor.buffers.store.getState().closed[0]?.text]
    expect(texts).toEqual(winner === 'buffer' ? ['typed', 'command'] : ['command', 'typed'])
  })

  it('a file that vi has open is not saved, and both edits are kept', async () => {
    const editor = new Editor(run)
    const id = editor.buffers.add('both', 'first')
    await editor.sh('true')
    await run.api.submit({ type: 'exec', line: 'cd /tmp; vi ~/both', terminal: 1 })
    await editor.sh('sleep 1')
    editor.buffers.edit(id, 'typed')
    expect(await editor.sh('cat both')).toBe('first')
    await run.api.input('{"save":"from vi","path":"/home/user/both","quit":true}\n', 1)
    await editor.sh('sleep 1')
    expect(editor.sync.files.getState()[id]).toMatchObject({ text: 'from vi', hasConflict: true, isLocked: false })
    expect(editor.tabs).toEqual(['both: typed'])
  })

  it('says why a file cannot be shown or saved, and leaves it alone', async () => {
    const editor = new Editor(run)
    const [binary = '', fixed = ''] = ['binary', 'fixed'].map((name) => editor.buffers.add(name, 'text'))
    await editor.sh(
      String.raw`printf '\xff\x00' > binary; chmod 444 fixed; touch closed; chmod 0 closed; seq 200000 > long`,
    )
    const files = await run.api.readFiles(['binary', 'closed', 'long', '/dev/zero'].map((name) => ({ name })))
    expect(files.map(({ obstacle }) => obstacle)).toEqual(['binary', 'unreadable', 'too-large', 'not-a-file'])
    for (const id of [binary, fixed]) editor.buffers.edit(id, 'typed')
    expect(await editor.sh('xxd -p binary; cat fixed')).toBe('ff00\ntext')
    expect(editor.sync.files.getState()[fixed]?.writeError).toBe('Permission denied')
  })

  it('finds the chart or kustomization of a file, and the release of a chart', async () => {
    await run.sh('helm create web; helm install demo web -n shop --create-namespace')
    await run.sh('mkdir -p k/patches; echo "patches: [{path: ./patches/a.yaml}] # b.yaml" > k/kustomization.yaml')
    const names = ['web/templates/service.yaml', 'k/patches/a.yaml', 'k/b.yaml']
    expect((await run.api.readFiles(names.map((name) => ({ name })))).map(({ project }) => project)).toEqual([
      { type: 'chart', directory: 'web' },
      { type: 'kustomization', directory: 'k' },
      undefined,
    ])
    expect(await run.api.chartRelease({ name: 'web' })).toEqual({ name: 'demo', namespace: 'shop' })
  })
})

it('Undo takes back what commands wrote, and keeps what was typed and its Redo', async () => {
  const editor = new Editor(await TestRun.start(1))
  await editor.sh('touch other')
  const closed = editor.buffers.add('closed', 'kept')
  editor.buffers.add('a', 'typed')
  await editor.sh('printf command > a; mv a b')
  editor.buffers.close(closed)
  expect(editor.tabs).toEqual(['b: command'])
  await editor.move('undo')
  expect(editor.tabs).toEqual(['a: typed'])
  await editor.move('undo')
  expect(await editor.sh('cat a closed')).toBe('typedkept')
  await editor.move('redo')
  await editor.move('redo')
  expect(editor.tabs).toEqual(['b: command'])
})

it('Undo keeps what was typed in nano, and takes back a change to a machine’s configuration', async () => {
  const editor = new Editor(await TestRun.start(1))
  editor.buffers.add('open', 'first')
  await editor.sh('mkdir app')
  await editor.nano('nano', 'open', 'typed')
  await editor.nano('cd app; nano', 'closed', ' twice')
  await editor.nano('sudo vi', '/etc/own.conf', 'setting')
  await editor.move('undo')
  expect(await editor.sh('test -e /etc/own.conf; echo $?')).toBe('1')
  expect(editor.buffers.store.getState().closed).toMatchObject([{ name: 'own.conf', text: 'setting' }])
  await editor.move('undo')
  expect(editor.run.api.inputs.filter(({ type }) => type === 'exec')).toEqual([])
  expect(await editor.sh('cat open app/closed')).toBe('typed twice')
}, 120_000)

it('a draft that 1.0 brought along is still private after Undo has saved it again', async () => {
  const editor = new Editor(await TestRun.start(1))
  await editor.sh('touch other')
  await editor.run.api.submit({ type: 'save', name: 'draft', text: 'secret', isCarried: true })
  editor.sync.followInputs(editor.run.api.inputs, true)
  editor.buffers.open({ name: 'draft', text: 'secret' })
  await editor.sh('true')
  await editor.move('undo')
  await editor.sh('true')
  expect(editor.run.api.inputs.filter(({ type }) => type === 'save').map(isUnreadDraft)).toEqual([true])
}, 120_000)
