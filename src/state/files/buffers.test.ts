import { beforeEach, describe, expect, it } from 'vitest'
import { createBuffers } from './buffers.ts'
import { noFiles } from './file-buffer.ts'

let count = 0
let stored = noFiles
beforeEach(() => {
  stored = noFiles
})

function open() {
  const buffers = createBuffers(() => `id-${++count}`)
  buffers.enter(stored)
  buffers.onSave((files) => {
    stored = files
    return true
  })
  return buffers
}
const textsOf = (files: ReturnType<typeof open>) =>
  files.store.getState().files.map((file) => `${file.name}: ${file.text}`)

describe('editor files', () => {
  it('are restored after a reload: text, order, cursor and active file', () => {
    const before = open()
    const a = before.add('a.yaml', 'kind: Pod')
    before.add('b.yaml', 'kind: Service')
    before.select(a)
    before.edit(a, 'kind: Job')
    before.moveCursor(a, 3, 7)
    before.save()
    const { files, active } = open().store.getState()
    expect(files.map(({ name, text, line, column }) => [name, text, line, column])).toEqual([
      ['a.yaml', 'kind: Job', 3, 7],
      ['b.yaml', 'kind: Service', 1, 1],
    ])
    expect(active).toBe(a)
  })

  it('an example replaces an unedited example, but never edited text', () => {
    const files = open()
    files.openExample('job.yaml', 'job')
    files.openExample('pod.yaml', 'pod')
    expect(textsOf(files)).toEqual(['pod.yaml: pod'])
    files.edit(files.store.getState().active, 'pod, changed')
    files.openExample('pod.yaml', 'pod')
    expect(textsOf(files)).toEqual(['pod.yaml: pod, changed', 'pod-2.yaml: pod'])
    files.keep(files.store.getState().active)
    files.openExample('job.yaml', 'job')
    expect(textsOf(files)).toEqual(['pod.yaml: pod, changed', 'pod-2.yaml: pod', 'job.yaml: job'])
  })

  it('an example that is open unchanged is shown, not opened twice', () => {
    const files = open()
    const first = files.openExample('job.yaml', 'job')
    files.keep(first)
    files.add('other.yaml', 'x')
    expect(files.openExample('job.yaml', 'job')).toBe(first)
    expect(files.store.getState().files).toHaveLength(2)
  })

  it('a closed file can be reopened, even after a reload', () => {
    const files = open()
    const id = files.add('mine.yaml', 'precious')
    files.close(id)
    expect(textsOf(files)).toEqual([])
    const later = open()
    later.reopen(id)
    expect(textsOf(later)).toEqual(['mine.yaml: precious'])
  })

  it('reopens every file, however many there are', () => {
    const files = open()
    for (let i = 0; i < 70; i++) files.add('a.yaml', 'text')
    expect(textsOf(open())).toHaveLength(70)
  })
})
