// The building blocks of all inspections: header, tabs, facts, records and code.

import { Check, CircleHelp, Copy } from 'lucide-react'
import { Fragment, type ReactNode, useState } from 'react'
import type { TraceLine } from '#workers/contract/views.ts'
import { inspectorText } from '../../i18n/panels/inspector.ts'
import { traceText } from '../../i18n/panels/trace.ts'
import { useText } from '../../i18n/text.ts'
import { useCan } from '../../state/mode/use-can.ts'
import { timeText } from '../../state/time/time-text.ts'
import { askWhy, inspectTarget, openPage, useSelection } from '../../state/views/selection.ts'
import { Button } from '../../ui/button.tsx'
import { copyText } from '../../ui/copy-text.ts'
import { IconButton } from '../../ui/icon-button.tsx'
import { RecordRow } from '../../ui/record-row.tsx'
import { Tabs } from '../../ui/tabs.tsx'
import { highlightYaml } from './highlight-yaml.tsx'
import { ViewButtons } from './view-buttons.tsx'

export function Head(props: {
  readonly kind: string
  readonly name: string
  readonly badge?: ReactNode
  /** The trace record to explain, or 0 for none. */
  readonly record?: number
}) {
  const text = useText(inspectorText)
  const { record } = props
  return (
    <header className="inspector-head">
      <div>
        <h2 translate="no">{props.name}</h2>
        <p>{props.kind}</p>
      </div>
      {props.badge}
      {record !== undefined && record > 0 && (
        <Button size="small" icon={<CircleHelp />} onClick={() => askWhy(record)}>
          {text.why}
        </Button>
      )}
    </header>
  )
}

export type Page = { readonly name: string; readonly label: string; readonly content: () => ReactNode }

/** The pages of an inspection; the last viewed page stays open for the next selection. `lead` opens the summary. */
export function Pages(props: { readonly pages: readonly Page[]; readonly lead?: ReactNode }) {
  const seesClues = useCan('seeClues')
  const pages = props.pages.filter(({ name }) => seesClues || name !== 'trace')
  const text = useText(inspectorText)
  const target = useSelection((selection) => selection.target)
  const wanted = useSelection((selection) => selection.page)
  const page = pages.find((each) => each.name === wanted) ?? pages[0]
  if (!page) return null
  return (
    <div className="inspector-pages">
      <Tabs label={text.tabs} tabs={pages} selected={page.name} onSelect={openPage}>
        <div className="inspector-page">
          {page.name === 'summary' && props.lead}
          {page.name === 'summary' && target && <ViewButtons target={target} />}
          {page.content()}
        </div>
      </Tabs>
    </div>
  )
}

/** Names with their values; those without a value are left out. */
export function Facts({ facts }: { readonly facts: readonly (readonly [name: string, value: ReactNode])[] }) {
  return (
    <dl className="facts">
      {facts.map(([name, value]) =>
        value === '' || value === undefined || value === null || value === false ? null : (
          <Fragment key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </Fragment>
        ),
      )}
    </dl>
  )
}

export function Section({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section className="inspector-section">
      <h3>{title}</h3>
      {children}
    </section>
  )
}

export function Records({ lines }: { readonly lines: readonly TraceLine[] }) {
  const text = useText(inspectorText)
  const kinds = useText(traceText).kindsOf
  if (lines.length === 0) return <p className="inspector-note">{text.noTrace}</p>
  return (
    <ul className="records">
      {[...lines].reverse().map((line) => (
        <RecordRow
          key={line.id}
          time={timeText(line.atMs)}
          source={line.source}
          text={line.text}
          mark={line.type}
          markLabel={kinds[line.type]}
          onSelect={() => (line.type === 'message' ? inspectTarget({ type: 'message', id: line.id }) : askWhy(line.id))}
          aside={<IconButton size="small" label={text.why} icon={<CircleHelp />} onClick={() => askWhy(line.id)} />}
        />
      ))}
    </ul>
  )
}

export function Code({ code }: { readonly code: string }) {
  const text = useText(inspectorText)
  const [isCopied, setIsCopied] = useState(false)
  if (code === '') return <p className="inspector-note">{text.noBody}</p>
  return (
    <div className="code">
      <IconButton
        className="code-copy"
        size="small"
        label={isCopied ? text.copied : text.copy}
        icon={isCopied ? <Check /> : <Copy />}
        onClick={() => {
          void copyText(code).then(() => {
            setIsCopied(true)
            setTimeout(() => setIsCopied(false), 1500)
          })
        }}
      />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard. */}
      <pre translate="no" tabIndex={0}>
        {highlightYaml(code)}
      </pre>
    </div>
  )
}
