import { expect, it } from 'vitest'
import { Disk } from './disk.ts'
import { Inode } from './inode.ts'

it('a log that was moved or removed is created again by the next append', () => {
  const disk = new Disk({ nowMs: 0, schedule: () => {} }, 2 ** 30, new Inode('directory', 0o755))
  disk.append('/data/wal', 1)
  disk.append('/data/wal', 2)
  disk.fs.rename('/data', '/backup')
  disk.append('/data/wal', 3)
  expect([disk.readLog('/backup/wal'), disk.readLog('/data/wal')]).toEqual([[1, 2], [3]])
  disk.remove('/data')
  disk.append('/data/wal', 4)
  expect(disk.readLog('/data/wal')).toEqual([4])
})
