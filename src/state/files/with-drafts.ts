import type { ExportedFile } from '#workers/contract/files.ts'
import { freeName } from './file-buffer.ts'

export type Draft = { readonly name: string; readonly text: string }

/** The files below `directory`, with the buffers that could not be saved there. One whose file has another text gets another name. */
export function withDrafts(
  directory: string,
  files: readonly ExportedFile[],
  drafts: readonly Draft[],
): ExportedFile[] {
  const all = [...files]
  for (const { name, text } of drafts) {
    const isWanted = directory ? name.startsWith(`${directory}/`) : !/^\.[^/]*\//.test(name)
    const content = new TextEncoder().encode(text)
    const saved = files.find((file) => file.name === name)?.content
    if (isWanted && !(saved?.length === content.length && saved.every((byte, at) => byte === content[at])))
      all.push({ name: freeName(name.replace(/^\//, ''), all), mode: 0o100644, content })
  }
  return all
}
