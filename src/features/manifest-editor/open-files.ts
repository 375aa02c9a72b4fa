// Files from the reader's disk: texts are opened, each in a tab of its own, and all else is put on the laptop. So is a text
// that is too large for the editor.

import { someOf } from '#common/download/skipped-files.ts'
import { decodeBytes } from '#common/lesson/decode-bytes.ts'
import { maxBufferLength } from '#common/recording/home-files.ts'
import { limits } from '#common/recording/limits.ts'
import { openFilesText } from '../../i18n/panels/open-files.ts'
import { textOf } from '../../i18n/text.ts'
import { buffers } from '../../state/files/buffers.ts'
import { type NoticeOffer, setRunNotice } from '../../state/storage/session.ts'
import { select } from '../../state/views/selection.ts'
import { rememberBatch } from './problems.ts'
import { chooseFiles } from './tree/choose-files.tsx'
import type { DiskItem, Opened } from './tree/disk-item.ts'

const maxFiles = 50
const maxMessages = 3
/** What fits into one input of a saved run as base64. */
const maxMegabytes = (limits.inputLength / 4e6) * 3

const loadCopying = () => import('./tree/copy-to-laptop.ts')

export async function openFiles(items: readonly DiskItem[]): Promise<Opened> {
  const text = textOf(openFilesText)
  const results: (Opened & { readonly line?: string | undefined })[] = []
  const reject = (message: string): void => void results.push({ message, isBad: true })
  const fail = (name: string, { message }: Error): undefined =>
    void reject(text.failed(name, message.replace(`${name}: `, '')))
  const ids: string[] = []
  const copies: (readonly [name: string, copy: () => Promise<Opened>])[] = []
  if (items.length > maxFiles) reject(text.tooMany(maxFiles))
  const single = items.slice(0, maxFiles).filter((item) => item instanceof File)
  const chosen = await chooseFiles(
    someOf(single.map(({ name }) => name)),
    single.map((file) => [file.name, file]),
  )
  if (!chosen) return { message: '', isBad: false }
  for (const item of items.slice(0, maxFiles).filter((one) => !(one instanceof File) || chosen.has(one.name))) {
    const { name } = item
    if (!(item instanceof File) || /\.zip$/i.test(name)) {
      copies.push([name, async () => (await loadCopying()).copyFolder(item)])
      continue
    }
    if (item.size > maxMegabytes * 1e6) {
      reject(text.tooLarge(name, maxMegabytes))
      continue
    }
    const buffer = await item.arrayBuffer().catch((error: Error) => fail(name, error))
    if (!buffer) continue
    const bytes = new Uint8Array(buffer)
    const content = decodeBytes(bytes)
    if (content !== undefined && content.length <= maxBufferLength) {
      const id = buffers.add(
        name,
        content.replace(/\r+\n|\r/g, (ending) => (ending === '\r' ? '\n' : '\r\n')),
      )
      if (/\.(ya?ml|json)$/.test(name) && !/^(kustomization\.|package(-lock)?\.json)/.test(name)) ids.push(id)
    } else copies.push([name, async () => (await loadCopying()).copyFile(name, bytes, content !== undefined)])
  }
  if (ids.length > 1) rememberBatch(ids)
  // Last, because the editor must not wait for a worker that is busy or has stopped.
  for (const [name, copy] of copies)
    await copy().then(
      (result) => results.push(result),
      (error: Error) => fail(name, error),
    )
  const failures = results.filter(({ isBad }) => isBad)
  const messages = (failures.length > 0 ? failures : results).map(({ message }) => message).filter(Boolean)
  return {
    message: messages.slice(0, maxMessages).join(' ') + (messages.length > maxMessages ? ' …' : ''),
    isBad: failures.length > 0,
    offer: offerOf(results.flatMap(({ line }) => line ?? []).join(' && ')),
  }
}

function offerOf(line: string): NoticeOffer | undefined {
  const run = (): void => {
    setRunNotice(undefined)
    // A rejected input is reported where it is sent.
    void import('./apply/apply-batch.ts').then(({ applyAndShow }) => applyAndShow(line)).catch(() => undefined)
  }
  return line ? { label: textOf(openFilesText).applyFolder, line, run } : undefined
}

/** A folder that can be applied is reported in the bar, with a button for that. Returns the message that is left for the caller. */
export function offerFolder(opened: Opened): string {
  if (!opened.offer) return opened.message
  // A selection's actions would leave the button no room.
  select(undefined)
  setRunNotice({ type: 'files', ...opened })
  return ''
}
