import type { ReactNode } from 'react'
import './command-text.css'

/** A command that wraps between its arguments. Plain text would also wrap after the hyphens of a flag. */
export function CommandText({ children }: { readonly children: string }): ReactNode {
  return [...children.matchAll(/\S+|\s+/g)].map(({ 0: part, index }) =>
    part.includes('-') ? (
      <span key={index} className="command-argument">
        {part}
      </span>
    ) : (
      part
    ),
  )
}
