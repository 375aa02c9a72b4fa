import type { ApiExchange, Inspection } from '#workers/contract/inspection.ts'
import { inspectorText } from '../../i18n/panels/inspector.ts'
import { type MessageText, messageText } from '../../i18n/panels/message.ts'
import { useText } from '../../i18n/text.ts'
import { currentCluster } from '../../state/cluster/cluster-store.ts'
import { timeText } from '../../state/time/time-text.ts'
import { inspectTarget } from '../../state/views/selection.ts'
import { applyViewName } from '../../state/views/views-of.ts'
import { Badge } from '../../ui/badge.tsx'
import { DiffText } from '../../ui/diff-text.tsx'
import { Code, Facts, Head, type Page, Pages } from './sections.tsx'
import { ViewLinks } from './view-buttons.tsx'

type OfMessage = Extract<Inspection, { type: 'message' }>

/** Details of a message: its content, the rule that authorizes the sender, how the server handled it, and its timing. */
export function MessageInspection({ inspection }: { readonly inspection: OfMessage }) {
  const words = useText(inspectorText)
  const text = useText(messageText)
  const { api, part, line, title } = inspection
  const pages: readonly Page[] = [
    { name: 'summary', label: text.overview, content: () => <Overview inspection={inspection} text={text} /> },
    ...(api?.diff ? [{ name: 'changes', label: text.changes, content: () => <Changes api={api} text={text} /> }] : []),
    ...(api && api.added.length > 0
      ? [{ name: 'added', label: text.added, content: () => <Added api={api} text={text} /> }]
      : []),
    ...(inspection.request !== ''
      ? [{ name: 'request', label: text.body, content: () => <Code code={inspection.request} /> }]
      : []),
    ...(inspection.response !== ''
      ? [
          {
            name: 'response',
            label: part === 'event' ? text.event : text.response,
            content: () => <Code code={inspection.response} />,
          },
        ]
      : []),
  ]
  return (
    <>
      <Head
        kind={`${words.message} · ${inspection.protocol}`}
        name={title}
        badge={api && api.status > 0 && <StatusBadge status={api.status} />}
        record={line.id}
      />
      <Pages pages={pages} />
    </>
  )
}

function StatusBadge({ status }: { readonly status: number }) {
  return <Badge tone={status < 400 ? 'success' : 'danger'}>{status}</Badge>
}

function Overview({ inspection, text }: { readonly inspection: OfMessage; readonly text: MessageText }) {
  const { api, line, latencyMs, respondedAfterMs } = inspection
  return (
    <Facts
      facts={[
        [text.from, <End key="from" id={inspection.from} />],
        [text.to, <End key="to" id={inspection.to} />],
        [text.requestLine, api && <code key="line" className="request-line">{`${api.method} ${api.path}`}</code>],
        ['', api?.applied && <ViewLinks key="apply" names={[applyViewName(api.applied)]} />],
        [text.who, api?.user.name],
        [text.groups, api?.user.groups.join(', ')],
        [text.allowed, api && <Rule key="rule" api={api} text={text} />],
        [text.revision, api !== undefined && api.revision > 0 && String(api.revision)],
        [text.headers, api !== undefined && api.headers.length > 0 && <Headers key="headers" api={api} />],
        [text.sent, timeText(line.atMs)],
        [text.underWay, Number.isFinite(latencyMs) ? `${latencyMs.toFixed(3)} ms` : text.never],
        [text.answered, respondedAfterMs !== undefined && `${respondedAfterMs.toFixed(3)} ms`],
      ]}
    />
  )
}

function End({ id }: { readonly id: string }) {
  const { components, objects } = currentCluster()
  if (components.has(id))
    return (
      <button
        type="button"
        className="reference"
        translate="no"
        onClick={() => inspectTarget({ type: 'component', id })}
      >
        {id}
      </button>
    )
  const pod = id.startsWith('pod:') ? objects.get(id.slice(4)) : undefined
  if (!pod) return id
  return (
    <button
      type="button"
      className="reference"
      translate="no"
      onClick={() => inspectTarget({ type: 'object', uid: pod.uid })}
    >
      {pod.name}
    </button>
  )
}

function Rule({ api: { allowedBy }, text }: { readonly api: ApiExchange; readonly text: MessageText }) {
  switch (allowedBy.type) {
    case 'masters':
      return text.masters
    case 'node':
      return text.node(allowedBy.node)
    case 'nothing':
      return <span className="is-denied">{text.nothing}</span>
    case 'rbac':
      return (
        <span data-tooltip={text.allowedHint}>
          {text.rbac(allowedBy.binding, allowedBy.role)}
          <code className="rule">{allowedBy.rule}</code>
        </span>
      )
  }
}

function Headers({ api }: { readonly api: ApiExchange }) {
  return (
    <code className="rule">
      {api.headers.map(([name, value]) => (
        <span key={name} className="header-line">
          <b>{name}</b>: {value}
        </span>
      ))}
    </code>
  )
}

function Changes({ api, text }: { readonly api: ApiExchange; readonly text: MessageText }) {
  return (
    <>
      <p className="inspector-quiet">{text.changesHint}</p>
      <DiffText diff={api.diff} />
    </>
  )
}

function Added({ api, text }: { readonly api: ApiExchange; readonly text: MessageText }) {
  const names: Readonly<Record<string, string>> = {
    defaults: text.byDefaults,
    strategy: text.byStrategy,
    allocator: text.byAllocator,
  }
  return (
    <>
      <p className="inspector-quiet">{text.addedHint}</p>
      <table className="added">
        <thead>
          <tr>
            <th scope="col">{text.field}</th>
            <th scope="col">{text.by}</th>
          </tr>
        </thead>
        <tbody>
          {api.added.map(({ path, value, by }) => (
            <tr key={path}>
              <td>
                <code>{path}</code>
                <code className="added-value">{value}</code>
              </td>
              <td>
                <Badge tone={by in names ? 'neutral' : 'accent'}>{names[by] ?? by}</Badge>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  )
}
