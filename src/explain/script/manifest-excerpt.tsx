import { Fragment, type ReactNode } from 'react'
import type { Excerpt } from '../../state/time/cues.ts'

/** A long field path wraps between its keys. */
const afterDot = /(?<=\.)/

export function ManifestExcerpt({ excerpt: { title, fields } }: { readonly excerpt: Excerpt }): ReactNode {
  return (
    <p className="script-excerpt" translate="no">
      <strong>{title}</strong>
      {fields.map(({ name, value, before }, index) => (
        <Fragment key={index}>
          {`  ${before === '' ? '+ ' : ''}${name && `${name}: `}`.split(afterDot).map((part, at) => (
            <Fragment key={at}>
              {part}
              <wbr />
            </Fragment>
          ))}
          {before && <del>{before}</del>}
          {before && value && ' → '}
          {before === undefined ? <span>{value}</span> : <ins>{value}</ins>}
        </Fragment>
      ))}
    </p>
  )
}

/** The same as plain text, with `lineBreak` where a field path may wrap. */
export function excerptText({ title, fields }: Excerpt, lineBreak: string): string {
  const texts = fields.map(
    ({ name, value, before }) =>
      `${before === '' ? '+ ' : ''}${name.split(afterDot).join(lineBreak)}${name && ': '}${[before, value].filter(Boolean).join(' → ')}`,
  )
  return [title, ...texts].join('  ')
}
