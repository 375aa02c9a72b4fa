import { useEffect, useMemo, useState } from 'react'
import type { ObjectView } from '#workers/contract/views.ts'
import { columnsOf } from '../../bridge/commands.ts'
import { objectsText } from '../../i18n/panels/objects.ts'
import { useText } from '../../i18n/text.ts'
import { shownMs } from '../../state/time/playback.ts'
import { inspectTarget, useSelection } from '../../state/views/selection.ts'
import { ageText } from './age-text.ts'

type Column = Awaited<ReturnType<typeof columnsOf>>[number]

const rowHeight = 27
const spare = 12
const ageEveryMs = 1000

/** A table row: an object, or a namespace heading. */
type Line = ObjectView | { readonly heading: string; readonly count: number }

/**
 * The objects of one kind, sorted by namespace and name, with kubectl's columns. Only the visible rows of a long table are
 * rendered. With `isByNamespace`, each namespace gets a heading, which frees space for the other columns.
 */
export function ObjectTable(props: {
  readonly plural: string
  readonly rows: readonly ObjectView[]
  readonly isByNamespace: boolean
}) {
  const text = useText(objectsText)
  const { rows, isByNamespace } = props
  const lines = useMemo<readonly Line[]>(() => (isByNamespace ? withHeadings(rows) : rows), [rows, isByNamespace])
  const columns = useColumns(props.plural)
  const [view, setView] = useState({ top: 0, height: 600 })
  const nowMs = useSlowNow()
  const first = Math.max(0, Math.floor(view.top / rowHeight) - spare)
  const last = Math.min(lines.length, Math.ceil((view.top + view.height) / rowHeight) + spare)
  const width = columns.length
  return (
    <section
      className="objects-scroll"
      aria-label={text.table(props.plural)}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard.
      tabIndex={0}
      onScroll={({ currentTarget }) => setView({ top: currentTarget.scrollTop, height: currentTarget.clientHeight })}
    >
      <table className="objects-table" aria-rowcount={lines.length + 1}>
        <thead>
          <tr>
            {columns.map((column) => (
              <th scope="col" key={column.name} className={column.numeric ? 'is-number' : undefined}>
                {column.name.toUpperCase()}
              </th>
            ))}
          </tr>
        </thead>
        <tbody translate="no">
          {first > 0 && <Spacer rows={first} width={width} />}
          {lines
            .slice(first, last)
            .map((line, index) =>
              'heading' in line ? (
                <Heading key={line.heading} {...line} index={first + index} width={width} />
              ) : (
                <Row key={line.uid} object={line} index={first + index} columns={columns} nowMs={nowMs} />
              ),
            )}
          {last < lines.length && <Spacer rows={lines.length - last} width={width} />}
        </tbody>
      </table>
    </section>
  )
}

function withHeadings(rows: readonly ObjectView[]): readonly Line[] {
  const groups = new Map<string, ObjectView[]>()
  for (const row of rows) {
    const group = groups.get(row.namespace)
    if (group) group.push(row)
    else groups.set(row.namespace, [row])
  }
  return [...groups].flatMap(([heading, group]) => [{ heading, count: group.length }, ...group])
}

function Heading(props: {
  readonly heading: string
  readonly count: number
  readonly index: number
  readonly width: number
}) {
  return (
    <tr aria-rowindex={props.index + 2} className="is-heading">
      <th scope="rowgroup" colSpan={props.width}>
        {props.heading} <span className="objects-count">{props.count}</span>
      </th>
    </tr>
  )
}

function Spacer({ rows, width }: { readonly rows: number; readonly width: number }) {
  return (
    <tr>
      <td colSpan={width} style={{ height: rows * rowHeight, padding: 0 }} />
    </tr>
  )
}

function Row(props: {
  readonly object: ObjectView
  readonly index: number
  readonly columns: readonly Column[]
  readonly nowMs: number
}) {
  const { object, columns, nowMs } = props
  const isSelected = useSelection(({ target }) => target?.type === 'object' && target.uid === object.uid)
  const open = () => inspectTarget({ type: 'object', uid: object.uid })
  return (
    <tr aria-rowindex={props.index + 2} className={isSelected ? 'is-selected' : undefined}>
      {columns.map((column, index) => {
        const cell = object.cells[index]
        const said = column.name.toUpperCase() === 'AGE' ? ageText(nowMs - object.createdAtMs) : String(cell ?? '')
        return index === 0 ? (
          <th scope="row" key={column.name}>
            <button type="button" title={said} onClick={open} aria-pressed={isSelected}>
              {said}
            </button>
          </th>
        ) : (
          <td key={column.name} className={classOf(column, object, said)}>
            {said}
          </td>
        )
      })}
    </tr>
  )
}

function classOf(column: Column, object: ObjectView, said: string): string | undefined {
  if (column.numeric) return 'is-number'
  if (column.name.toUpperCase() !== 'STATUS') return undefined
  if (object.pod) return `is-status is-${object.pod.look}`
  return said.startsWith('Ready') || said === 'Active' ? 'is-status is-ready' : 'is-status is-failed'
}

const known = new Map<string, readonly Column[]>()

function useColumns(plural: string): readonly Column[] {
  const [columns, setColumns] = useState<readonly Column[]>(known.get(plural) ?? [])
  useEffect(() => {
    let isCurrent = true
    columnsOf(plural).then(
      (found) => {
        known.set(plural, found)
        if (isCurrent) setColumns(found)
      },
      () => undefined,
    )
    return () => {
      isCurrent = false
    }
  }, [plural])
  return columns
}

function useSlowNow(): number {
  const [nowMs, setNowMs] = useState(shownMs)
  useEffect(() => {
    const timer = setInterval(() => setNowMs(shownMs()), ageEveryMs)
    return () => clearInterval(timer)
  }, [])
  return nowMs
}
