// Expected errors are those of the Linux manual pages.
import { describe, expect, it } from 'vitest'
import { Disk } from './disk.ts'
import { attempt, ErrnoError } from './errno.ts'
import { binary, resolveCommand } from './executable.ts'
import type { FileSystem } from './file-system.ts'
import { buildImage, underlay } from './image.ts'
import { bindOf, mount, tmpfs, unmount } from './mounts.ts'
import { skeleton } from './skeleton.ts'

const image = buildImage(
  {
    '/srv/a': 'a',
    '/srv/secret': { text: 's', mode: 0o640, gid: 50 },
    '/srv/loop': { target: 'loop' },
    '/tmp/roots': '',
    '/usr/bin/sh': { text: binary('sh'), mode: 0o755 },
  },
  skeleton,
)

function setUp() {
  const clock = { nowMs: 0, schedule: () => {} }
  const disk = new Disk(clock, 2 ** 30, image)
  return { clock, disk, root: disk.fs, user: disk.fs.with({ credentials: { uid: 1000, gid: 1000, groups: [] } }) }
}

function codeOf(calls: () => unknown) {
  const result = attempt(calls)
  return result instanceof ErrnoError ? result.code : 'ok'
}

describe('system calls', () => {
  it.each<[string, 'root' | 'user', (fs: FileSystem) => unknown]>([
    ['ENOENT', 'root', (fs) => fs.writeFile('/none/a', '')],
    ['ENOTDIR', 'root', (fs) => fs.stat('/srv/a/')],
    ['EISDIR', 'root', (fs) => fs.readFile('/srv')],
    ['ELOOP', 'root', (fs) => fs.readFile('/srv/loop')],
    ['EEXIST', 'root', (fs) => fs.mkdir('/srv/a', { recursive: true })],
    ['ENOTEMPTY', 'root', (fs) => fs.rmdir('/srv')],
    ['EINVAL', 'root', (fs) => fs.rename('/usr', '/usr/bin/x')],
    ['ENAMETOOLONG', 'root', (fs) => fs.mkdir('x'.repeat(256))],
    ['ENOSPC', 'root', (fs) => fs.truncate('/big', 2 ** 31)],
    ['EACCES', 'root', (fs) => resolveCommand(fs, ['/srv/a'])],
    ['EACCES', 'user', (fs) => fs.readFile('/srv/secret')],
    ['EACCES', 'user', (fs) => fs.stat('/root/x')],
    ['EACCES', 'user', (fs) => fs.unlink('/srv/a')],
    ['EPERM', 'user', (fs) => fs.unlink('/tmp/roots')],
    ['EPERM', 'user', (fs) => fs.chmod('/srv/a', 0o777)],
    ['EPERM', 'user', (fs) => fs.chroot('/srv')],
    ['ok', 'user', (fs) => fs.with({ credentials: { ...fs.credentials, groups: [50] } }).readFile('/srv/secret')],
  ])('give %s for %s: %s', (code, who, calls) => {
    expect(codeOf(() => calls(setUp()[who]))).toBe(code)
  })

  it('apply the umask and the group of a setgid directory', () => {
    const { root, user } = setUp()
    root.chown('/mnt', 0, 50)
    root.chmod('/mnt', 0o2777)
    user.with({ umask: 0o027 }).writeFile('/mnt/f', '한é')
    expect(user.stat('/mnt/f')).toMatchObject({ uid: 1000, gid: 50, mode: 0o640, size: 5 })
  })

  it('resolve .. after symlinks, and never above the root', () => {
    const { root } = setUp()
    expect(root.realpath('/bin/..')).toBe('/usr')
    root.symlink('/../a', '/srv/link')
    expect(root.chroot('/srv').readFile('link')).toBe('a')
  })

  it('run a script through its interpreter', () => {
    const { root } = setUp()
    root.writeFile('/usr/local/bin/job', '#!/bin/sh -e\n', { mode: 0o755 })
    expect(resolveCommand(root, ['job', 'x'])).toMatchObject({
      program: 'sh',
      argv: ['/bin/sh', '-e', '/usr/local/bin/job', 'x'],
    })
  })
})

describe('a mount', () => {
  it('hides what is under it and has its own capacity', () => {
    const { root } = setUp()
    mount(root, '/srv', tmpfs(4096))
    expect(root.readdir('/srv')).toEqual([])
    expect(codeOf(() => root.writeFile('/srv/f', 'x'.repeat(5000)))).toBe('ENOSPC')
    expect(codeOf(() => root.rename('/tmp/roots', '/srv/g'))).toBe('EXDEV')
    unmount(root, '/srv')
    expect(root.readFile('/srv/a')).toBe('a')
  })

  it('of a file keeps that file when its path is replaced', () => {
    const { root } = setUp()
    mount(root, '/tmp/roots', bindOf(root.locate('/srv/a'), true))
    root.rename('/srv/secret', '/srv/a')
    expect(root.readFile('/tmp/roots')).toBe('a')
    expect(codeOf(() => root.writeFile('/tmp/roots', ''))).toBe('EROFS')
  })
})

describe('a disk', () => {
  it('lists only its changes, which reproduce it and leave the image alone', () => {
    const { disk, root } = setUp()
    disk.list('/')
    expect(disk.changes()).toEqual([])
    root.rename('/srv', '/opt/moved')
    root.chmod('/usr/bin/sh', 0o700)
    root.truncate('/tmp/sparse', 2 ** 20)
    const copy = setUp()
    expect(copy.root.readFile('/srv/a')).toBe('a')
    copy.disk.restore(JSON.parse(JSON.stringify(disk.changes())))
    expect(copy.disk.changes()).toEqual(disk.changes())
    expect([copy.root.access('/srv'), copy.root.readFile('/opt/moved/a'), copy.root.stat('/tmp/sparse').size]).toEqual([
      false,
      'a',
      2 ** 20,
    ])
  })

  it("saves a container's layer without its image", () => {
    const [{ disk, root }, copy] = [setUp(), setUp()]
    underlay(root.locate('/mnt').inode, image)
    root.unlink('/mnt/srv/a')
    root.writeFile('/mnt/tmp/new', '')
    expect(disk.changes().map(({ path }) => path)).toEqual(['/mnt/srv/a', '/mnt/tmp/new'])
    copy.disk.restore(disk.changes())
    underlay(copy.root.locate('/mnt').inode, image)
    expect(copy.root.readdir('/mnt/srv')).toEqual(['loop', 'secret'])
    expect(copy.root.stat('/mnt/tmp').mode).toBe(0o1777)
  })

  it('frees space when the last link is removed', () => {
    const { root } = setUp()
    root.truncate('/a', 8192)
    root.link('/a', '/b')
    root.unlink('/a')
    expect(root.statfs('/').usedBytes).toBe(8192)
    root.unlink('/b')
    expect(root.statfs('/').usedBytes).toBe(0)
  })

  it('loses only recent buffered writes in a power failure', () => {
    const { disk, root, clock } = setUp()
    disk.write('/opt/old', '')
    clock.nowMs = 31_000
    disk.write('/opt/recent', '')
    root.writeFile('/opt/edited', '')
    disk.losePower()
    expect(root.readdir('/opt')).toEqual(['edited', 'old'])
  })
})
