import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { Inode } from './inode.ts'
import { internedName } from './path.ts'

const names = [...'abcdefghijkl']
const name = fc.constantFrom(...names)
const change = fc.tuple(fc.constantFrom('create', 'create', 'create', 'remove', 'link', 'rename'), name, name)

describe('a directory', () => {
  it('has the entries of a Map, in the same order, through creations, removals, links and renames', () => {
    fc.assert(
      fc.property(fc.array(change, { maxLength: 40, size: 'max' }), (changes) => {
        const directory = new Inode('directory', 0o755)
        const model = new Map<string, Inode>()
        for (const [verb, from, to] of changes) {
          const inode = verb === 'create' ? new Inode('file', 0o644) : model.get(from)
          if (verb === 'remove' || verb === 'rename') {
            directory.detach(from)
            model.delete(from)
          }
          if (verb !== 'remove' && inode) model.set(to, directory.attach(to, inode))
          expect(directory.names()).toEqual([...model.keys()])
          expect(names.filter((one) => directory.child(one) !== model.get(one))).toEqual([])
        }
      }),
      { seed: 1 },
    )
  })

  it('hides a removed child of its image until the name is used again', () => {
    const image = new Inode('directory', 0o755)
    for (const one of ['a', 'b']) image.attach(one, new Inode('file', 0o644))
    const directory = image.overlay()
    directory.child('b')
    directory.detach('a')
    expect([directory.names(), directory.child('a'), image.names()]).toEqual([['b'], undefined, ['a', 'b']])
    const file = directory.attach('a', new Inode('file', 0o600))
    expect(directory.peek('a')).toBe(file)
  })
})

describe('internedName', () => {
  it.each(['', '0', '007', '4294967296', '__proto__', 'constructor', '..data/token', '\udc80한'])(
    'keeps %j',
    (text) => {
      expect(internedName(text)).toBe(text)
    },
  )
})
