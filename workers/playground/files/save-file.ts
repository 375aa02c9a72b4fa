// Performs a `save` input.

import type { FileAddress } from '../../contract/files.ts'
import type { SaveOrigin } from '../../contract/recording.ts'
import { dirname } from '../../os/fs/path.ts'
import type { Simulation } from '../../simulation/simulation.ts'
import { type Outcome, pendingOutcome } from '../outcome.ts'
import { userFileSystem } from './user-file-system.ts'

type Save = FileAddress & SaveOrigin & { readonly text: string }

/** Throws if the user may not write the file. */
export function saveFile(simulation: Simulation, save: Save): Outcome<number | undefined> {
  const { name, text, machine } = save
  const fs = userFileSystem(simulation, machine)
  if (!fs) throw new Error(`there is no machine ${machine}`)
  const replaced = fs.tryLocate(name)?.inode
  if (replaced?.data === text) fs.storage.noteUse(replaced)
  if (name !== '') {
    fs.mkdir(dirname(name), { recursive: true })
    fs.writeFile(name, text)
  }
  return save.isCarried || save.isExample ? awaitFirstUse(simulation, save) : { result: Promise.resolve(undefined) }
}

/** Settles with 0 when something uses the file while it still has this text. */
export function awaitFirstUse(simulation: Simulation, { name, text, machine }: Save): Outcome<number> {
  const { outcome, settle } = pendingOutcome<number>()
  const fs = userFileSystem(simulation, machine)
  const inode = fs?.tryLocate(name)?.inode
  if (!fs || inode?.data !== text) return outcome
  const unread = (fs.storage.unread ??= new Map())
  unread.set(inode, () => {
    unread.delete(inode)
    settle(0)
  })
  return outcome
}
