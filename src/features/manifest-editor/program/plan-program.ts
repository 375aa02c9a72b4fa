import { type DeployPlan, planDeploy, scriptWithWait } from '#common/lesson/deploy/plan-deploy.ts'
import type { SourceFile } from '#common/lesson/deploy/scan-source.ts'
import { lastPart } from '#common/recording/home-files.ts'
import { filesApi } from '#src/bridge/commands.ts'
import { buffers } from '#src/state/files/buffers.ts'
import type { FileBuffer } from '#src/state/files/file-buffer.ts'
import { useLesson } from '#src/state/lessons/lesson.ts'
import { beginDeploy } from './running-deploy.ts'

const maxSiblings = 100

/** A program consists of files in one directory, whether they are open or not. A step's program is its one file. */
export async function planProgram({
  name,
  text,
  machine,
}: Pick<FileBuffer, 'name' | 'text' | 'machine'>): Promise<DeployPlan> {
  if (useLesson.getState().file?.name === name) return planDeploy({ name, text })
  const directory = name.slice(0, -lastPart(name).length)
  const isBeside = (other: string): boolean => other === directory + lastPart(other)
  const open = buffers.store
    .getState()
    .files.filter((one) => isBeside(one.name) && one.original === undefined && one.phase !== 'deleted')
  const others = (await filesApi().userFiles(machine)).filter(
    (one) => isBeside(one) && !open.some((file) => file.name === one),
  )
  const unopened = await filesApi().readFiles(others.slice(0, maxSiblings).map((one) => ({ name: one, machine })))
  const source = (path: string, content = ''): SourceFile => ({ name: lastPart(path), path, text: content })
  return planDeploy(
    source(name, text),
    [...open, ...unopened].map((one) => source(one.name, one.text)),
  )
}

/** The commands that deploy a program. The caller runs them at once. */
export async function deployCommand(file: FileBuffer): Promise<string> {
  buffers.keep(file.id)
  const script = scriptWithWait(await planProgram(file))
  await beginDeploy(script)
  return script
}
