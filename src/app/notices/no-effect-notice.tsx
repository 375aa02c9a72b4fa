import { Info, X } from 'lucide-react'
import type { ReactNode } from 'react'
import { useLazyText } from '../../i18n/lazy-text.ts'
import { useText } from '../../i18n/text.ts'
import { dismissNoEffect, useNoEffect } from '../../state/cluster/no-effect.ts'
import { IconButton } from '../../ui/icon-button.tsx'
import './no-effect-notice.css'

/** Names the valid settings that components and containers skipped. */
export function NoEffectNotice(): ReactNode {
  const app = useText('app')
  const text = useLazyText('noEffect')
  const { settings } = useNoEffect()
  if (!text) return null
  const subjects = [...new Set(settings.map(({ subject }) => subject))]
  return (
    <div className="app-strip no-effect-notice" role="status">
      <Info aria-hidden="true" />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long list scrolls */}
      <section tabIndex={0} aria-label={text.label}>
        <strong>{text.heading}</strong>
        <ul lang="en">
          {subjects.map((name) => (
            <li key={name}>
              <code>{name}</code>:{' '}
              {settings.flatMap(({ subject, feature }) => (subject === name ? feature : [])).join(', ')}
            </li>
          ))}
        </ul>
      </section>
      <IconButton size="small" label={app.close} icon={<X />} onClick={() => dismissNoEffect()} />
    </div>
  )
}
