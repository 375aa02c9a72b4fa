import type { ReactNode } from 'react'
import type { StandInFacts } from '#workers/contract/browser.ts'
import { browserText } from '../../i18n/panels/browser.ts'
import { useText } from '../../i18n/text.ts'

/** Takes the place of the page that the real image would serve. */
export function StandInPage({ facts, body }: { readonly facts: StandInFacts; readonly body: string }): ReactNode {
  const text = useText(browserText).facts
  const values = { ...facts, variables: facts.variables.join(', '), mounts: facts.mounts.join(', '), body }
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a long list scrolls, also with the keyboard.
    <section className="browser-message browser-facts" aria-label={text.title} tabIndex={0}>
      <strong>{text.title}</strong>
      <dl>
        {(['pod', 'node', 'image', 'variables', 'mounts', 'body'] as const).map((key) => (
          <div key={key}>
            <dt>{text[key]}</dt>
            <dd>{values[key] ? <samp translate="no">{values[key]}</samp> : text.none}</dd>
          </div>
        ))}
      </dl>
    </section>
  )
}
