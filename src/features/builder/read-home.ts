// The user's files in the open cluster, which a new one can have copies of.
import { strFromU8 } from 'fflate'
import { isUnusedSave, withoutUnreadDrafts } from '#common/recording/unread-drafts.ts'
import type { ExportedFile } from '#workers/contract/files.ts'
import { filesApi, isOpening, opened, recording } from '../../bridge/commands.ts'
import { saveFiles } from '../../bridge/files/connect-files.ts'
import { buffers } from '../../state/files/buffers.ts'
import { hasTypedText } from '../../state/files/file-buffer.ts'
import { type FileGroup, groupFiles } from '../../state/files/group-files.ts'
import { withDrafts } from '../../state/files/with-drafts.ts'
import { useLesson } from '../../state/lessons/lesson.ts'
import { ownInputs } from '../../state/welcome.ts'
import { maxArchiveBytes } from './home-inputs.ts'

export type Home = { readonly files: readonly ExportedFile[]; readonly groups: readonly FileGroup[] }

/** Half of what a run can hold. */
const maxCopiedBytes = 24_000_000

/** `settings` are the hidden files and directories to offer too. */
export async function readHome(settings: readonly string[]): Promise<Home> {
  if (isOpening()) await opened()
  await saveFiles()
  const machine = useLesson.getState().login
  const [run, ...exported] = await Promise.all([
    recording(),
    ...['', ...settings].map((name) => filesApi().exportFiles({ name, machine })),
  ])
  const { omitted } = withoutUnreadDrafts(run)
  const own = new Set(ownInputs(run))
  const examples = run.inputs.flatMap((input) =>
    (input.type === 'apply' && !own.has(input)) || (input.type === 'save' && input.isExample && isUnusedSave(input))
      ? input.text
      : [],
  )
  const textOf = ({ content = new Uint8Array() }: ExportedFile): string => strFromU8(content)
  const drafts = buffers.store
    .getState()
    .files.filter((one) => hasTypedText(one) && one.phase !== 'deleted' && one.original === undefined)
  const files = withDrafts('', exported.flat(), drafts).filter(
    (file) => file.name.includes('/') || !examples.includes(textOf(file)),
  )
  let freeBytes = maxCopiedBytes
  const offered = files.map((file) => {
    const bytes = file.content?.length ?? Number.POSITIVE_INFINITY
    const fits = bytes <= Math.min(freeBytes, maxArchiveBytes)
    if (fits) freeBytes -= bytes
    const withheld = fits ? (omitted.includes(file.name) ? 'draft' : undefined) : 'too-large'
    return { name: file.name, text: async () => textOf(file), withheld } as const
  })
  return { files, groups: await groupFiles(offered) }
}
