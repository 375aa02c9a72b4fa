import type { ReactNode } from 'react'
import type { ReleasedValues, SharedValues, ValuePlace } from '#workers/contract/sharing.ts'
import { shareText } from '../../i18n/panels/share.ts'
import { useText } from '../../i18n/text.ts'
import '../../explain/files/file-lists.css'

const maxPlaces = 2

/** What is replaced, and what has to go as written. A value is named by its place, because the dialog may be on a projector. */
export function ValueList(props: {
  readonly values: SharedValues
  readonly released: ReleasedValues
  readonly onRelease: (released: ReleasedValues) => void
}): ReactNode {
  const { values: text } = useText(shareText)
  const { released, onRelease } = props
  const { replaced, programs } = props.values
  const all = replaced.map(({ value }) => value)
  const ticked = released === 'all' ? all : all.filter((value) => released.includes(value))
  const toggle = (value: string): void =>
    onRelease(ticked.includes(value) ? ticked.filter((one) => one !== value) : [...ticked, value])
  return (
    <>
      {all.length > 0 && (
        <details className="share-options">
          <summary>{text.replaced(all.length - ticked.length, all.length)}</summary>
          <ul className="file-list" aria-label={text.asWritten}>
            <li>
              <label>
                <input
                  type="checkbox"
                  checked={released === 'all'}
                  onChange={({ target }) => onRelease(target.checked ? 'all' : [])}
                />
                <strong>{text.allAsWritten}</strong>
              </label>
            </li>
            {replaced.map(({ value, places }) => (
              <li key={value}>
                <label>
                  <input type="checkbox" checked={ticked.includes(value)} onChange={() => toggle(value)} />
                  <span>
                    {value === '#' ? text.comments : <Places places={places} />}
                    {ticked.includes(value) && <small> · {text.asWritten}</small>}
                  </span>
                </label>
              </li>
            ))}
          </ul>
        </details>
      )}
      {programs.length > 0 && (
        <details className="share-options">
          <summary>{text.programs(programs.length)}</summary>
          <p className="share-facts">{text.programsNote}</p>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it. */}
          <ul className="file-list share-programs" tabIndex={0} aria-label={text.programs(programs.length)}>
            {programs.map((program, index) => (
              <li key={index}>
                <Places places={[program]} />
                <pre translate="no">{program.text}</pre>
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  )
}

function Places({ places }: { readonly places: readonly ValuePlace[] }): ReactNode {
  return (
    <span translate="no">
      {places.slice(0, maxPlaces).map(({ owner, field }, index) => (
        <span key={index}>
          {index > 0 && ', '}
          <code>{field || owner}</code> <small>{field && owner}</small>
        </span>
      ))}
      {places.length > maxPlaces && <small> +{places.length - maxPlaces}</small>}
    </span>
  )
}
