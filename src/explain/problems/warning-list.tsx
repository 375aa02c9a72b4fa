import type { ReactNode } from 'react'
import type { StandInWarning } from '../../../workers/contract/problems.ts'
import { problemText } from '../../i18n/bundled/problems.ts'
import { useText } from '../../i18n/text.ts'
import './problem-list.css'

export function WarningList({ warnings }: { readonly warnings: readonly StandInWarning[] }): ReactNode {
  const text = useText(problemText)
  return (
    <details className="stand-in-warnings">
      <summary>{text.warnings(warnings.length)}</summary>
      {warnings.map(({ image, message }) => (
        <p key={`${image} ${message}`} lang="en">
          <code title={image}>{image.replace(/^.*\/|@.*/g, '')}</code> {message}
        </p>
      ))}
    </details>
  )
}
