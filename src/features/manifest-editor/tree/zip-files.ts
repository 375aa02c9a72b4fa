import { strFromU8, type Zippable, zipSync } from 'fflate'
import { isKeyFile } from '#common/recording/credentials.ts'
import { lastPart } from '#common/recording/home-files.ts'
import { type Draft, withDrafts } from '#src/state/files/with-drafts.ts'
import type { ExportedFile } from '#workers/contract/files.ts'

type Zipped = { readonly zip: Uint8Array | undefined; readonly credentials: string[]; readonly unread: string[] }

const unix = 3

/** Zips what is below `directory` into one top directory. */
export function zipFiles(directory: string, files: readonly ExportedFile[], drafts: readonly Draft[]): Zipped {
  const prefix = directory && `${directory}/`
  const entries: Zippable = {}
  const credentials: string[] = []
  const unread: string[] = []
  for (const { name, mode, content } of withDrafts(directory, files, drafts)) {
    if (!content) unread.push(name)
    else if (isKeyFile(strFromU8(content))) credentials.push(name)
    else entries[`${zipName(directory)}/${name.slice(prefix.length)}`] = [content, { os: unix, attrs: mode * 2 ** 16 }]
  }
  return { zip: Object.keys(entries).length > 0 ? zipSync(entries) : undefined, credentials, unread }
}

export function zipName(directory: string): string {
  return lastPart(directory) || 'wheelhouse-files'
}
