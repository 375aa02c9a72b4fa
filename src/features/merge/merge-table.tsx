import { ChevronRight } from 'lucide-react'
import { useState } from 'react'
import type { MergedField, MergeFate, MergeView } from '../../../workers/contract/merge.ts'
import type { LateMessages } from '../../i18n/late-text.ts'
import { classNames } from '../../ui/class-names.ts'

export type MergeText = LateMessages['merge']

/** What is worth a look, in this order; the rest is folded away. */
const loud: readonly MergeFate[] = ['conflict', 'removed', 'changed', 'added', 'kept']
const quiet: readonly MergeFate[] = ['same', 'default']
const signs: Readonly<Record<MergeFate, string>> = {
  conflict: '!',
  removed: '−',
  changed: '~',
  added: '+',
  kept: '·',
  default: '·',
  same: '=',
}

export function MergeTable({ merge, text }: { readonly merge: MergeView; readonly text: MergeText }) {
  const [isOpen, setIsOpen] = useState(false)
  const of = (fate: MergeFate) => merge.fields.filter((field) => field.fate === fate)
  const isUnchanged = loud.every((fate) => fate === 'kept' || of(fate).length === 0)
  const columns = merge.way === 'client' ? 5 : 4
  return (
    <div className="merge-table">
      <table>
        <thead>
          <tr>
            <th scope="col">{text.field}</th>
            {merge.way === 'client' && <th scope="col">{text.applied}</th>}
            <th scope="col">{text.live}</th>
            <th scope="col">{text.wanted}</th>
            <th scope="col">{text.what}</th>
          </tr>
        </thead>
        <tbody>
          {isUnchanged && (
            <tr className="merge-note">
              <td colSpan={columns}>{text.noChange}</td>
            </tr>
          )}
          {loud.flatMap(of).map((field) => (
            <Row key={field.path} field={field} way={merge.way} text={text} />
          ))}
          <tr className="merge-fold">
            <td colSpan={columns}>
              <button type="button" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
                <ChevronRight aria-hidden="true" />
                {text.quiet(of('same').length, of('default').length)}
              </button>
            </td>
          </tr>
          {isOpen &&
            quiet.flatMap(of).map((field) => <Row key={field.path} field={field} way={merge.way} text={text} />)}
        </tbody>
      </table>
    </div>
  )
}

function Row(props: { readonly field: MergedField; readonly way: MergeView['way']; readonly text: MergeText }) {
  const { field, way, text } = props
  const { path, name, fate, applied, live, wanted } = field
  return (
    <tr className={`is-${fate}`}>
      <th scope="row">
        <code>
          {path.slice(0, path.length - name.length)}
          <b>{name}</b>
        </code>
      </th>
      {way === 'client' && <Value value={applied} label={text.applied} />}
      <Value value={live} label={text.live} isOld={fate === 'changed' || fate === 'removed'} />
      <Value value={wanted} label={text.wanted} isNew={fate === 'changed' || fate === 'added'} />
      <td>
        <span className="merge-sign" aria-hidden="true">
          {signs[fate]}
        </span>
        {fateText(field, text)}
      </td>
    </tr>
  )
}

function Value(props: {
  readonly value: string | undefined
  readonly label: string
  readonly isOld?: boolean
  readonly isNew?: boolean
}) {
  const { value, label, isOld, isNew } = props
  return (
    <td
      data-label={label}
      className={classNames(value === undefined && 'is-none', isOld && 'is-old', isNew && 'is-new')}
    >
      {value === undefined ? '–' : <code>{value}</code>}
    </td>
  )
}

function fateText({ fate, owners, result }: MergedField, text: MergeText): string {
  const names = owners.join(', ')
  if (fate === 'removed' && result !== undefined) return text.removedToDefault(result)
  if (names === '') return text.fate[fate]
  if (fate === 'conflict') return text.conflictWith(names)
  if (fate === 'kept') return text.keptFor(names)
  return fate === 'changed' ? text.changedFrom(names) : text.fate[fate]
}
