// The main button of a file that is installed by a typed command.
import type { FilesApi } from '#workers/contract/files.ts'
import { exec, filesApi, play } from '../../bridge/commands.ts'
import { saveFiles } from '../../bridge/files/connect-files.ts'
import type { FileBuffer } from '../../state/files/file-buffer.ts'
import { runInTerminal, typeOnLessonMachine } from '../../state/input/command-request.ts'
import { useEditor } from '../../state/input/editor.ts'
import { useLesson } from '../../state/lessons/lesson.ts'
import { applyStepFile } from '../../state/lessons/step-buffer.ts'
import { fileCommand } from './file-command.ts'
import { currentRole } from './open-drafts.ts'

export async function runFile(file: FileBuffer): Promise<void> {
  const role = currentRole(file)
  if (useLesson.getState().file?.name === file.name) return applyStepFile('editor')
  if (role.type === 'other') return saveFiles()
  const command =
    role.type === 'program'
      ? await (await import('./program/deploy-bar.tsx')).deployCommand(file)
      : fileCommand(file.name, role, await releaseOf(role.type === 'chart' ? role.directory : undefined, file.machine))
  await play()
  if (file.machine) typeOnLessonMachine(command)
  else if (useEditor.getState().hasWorkspace) runInTerminal(command)
  // A widget may have no terminal.
  else await exec(command)
}

export async function releaseOf(
  chart: string | undefined,
  machine: string | undefined,
): ReturnType<FilesApi['chartRelease']> {
  return chart === undefined ? undefined : filesApi().chartRelease({ name: chart, machine })
}
