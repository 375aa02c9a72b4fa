import { type ReactNode, useEffect, useState } from 'react'
import { fileListsText } from '#src/i18n/panels/file-lists.ts'
import { useText } from '#src/i18n/text.ts'
import type { SharedContents } from '#workers/contract/files.ts'
import './file-lists.css'

type Files = SharedContents['files']

/** A longer list starts with its directories folded. */
const maxUnfolded = 12

/** All that a link, a file or a hand-in gives to its recipient. `list` must keep its identity. */
export function SharedList(props: {
  readonly list: () => Promise<SharedContents>
  readonly intro?: string
}): ReactNode {
  const { list, intro } = props
  const { shared: text, count } = useText(fileListsText)
  const [contents, setContents] = useState<SharedContents | 'reading' | 'failed'>('reading')
  useEffect(() => void list().then(setContents, () => setContents('failed')), [list])
  if (typeof contents === 'string')
    return (
      <p className="shared-list" role="status">
        {text[contents]}
      </p>
    )
  const { files, images, credentials } = contents
  const groups = new Map<string, Files[number][]>()
  for (const file of files.toSorted((a, b) => a.name.localeCompare(b.name))) {
    const top = (files.length > maxUnfolded && /^.+?[^:/]\/|^[^/]\//.exec(file.name)?.[0]) || file.name
    groups
      .set(top, groups.get(top) ?? [])
      .get(top)
      ?.push(file)
  }
  return (
    <section className="shared-list" aria-label={text.label}>
      {credentials.length > 0 && (
        <p className="shared-warning" role="alert">
          {text.credentials} <code>{credentials.join(', ')}</code>
        </p>
      )}
      <p>{[intro ?? text.always, files.length > 0 && text.files(count(files.length))].filter(Boolean).join(' ')}</p>
      {files.length + images.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
        <ul className="file-list" tabIndex={0} aria-label={count(files.length)}>
          {[...groups].map(([name, own]) =>
            own.length > 1 ? <Folded key={name} name={name} files={own} /> : <Rows key={name} files={own} />,
          )}
          {images.map((image) => (
            <Folded key={image.name} name={text.image(image.name)} files={image.files.map((name) => ({ name }))} />
          ))}
        </ul>
      )}
    </section>
  )
}

function Folded({ name, files }: { readonly name: string; readonly files: Files }): ReactNode {
  const { shared, count } = useText(fileListsText)
  const deleted = files.filter(({ isDeleted }) => isDeleted).length
  return (
    <li>
      <details>
        <summary>
          <code>{name}</code>{' '}
          <small>{count(files.length) + (deleted > 0 ? ` · ${shared.someDeleted(deleted)}` : '')}</small>
        </summary>
        <ul>
          <Rows files={files} />
        </ul>
      </details>
    </li>
  )
}

function Rows({ files }: { readonly files: Files }): ReactNode {
  const { deleted } = useText(fileListsText).shared
  return files.map(({ name, isDeleted }) => (
    <li key={name}>
      <code>{name}</code> {isDeleted && <small>{deleted}</small>}
    </li>
  ))
}
