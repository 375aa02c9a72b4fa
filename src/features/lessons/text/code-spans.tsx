import type { ReactNode } from 'react'

/** Plain text in which only backticks have a meaning, so that it can quote the learner. */
export function CodeSpans({ text }: { readonly text: string }): ReactNode {
  return text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>))
}
