import { GitMerge } from 'lucide-react'
import type { Inspection } from '../../../workers/contract/inspection.ts'
import type { MergeView } from '../../../workers/contract/merge.ts'
import type { Target } from '../../../workers/contract/target.ts'
import { useInspection } from '../../bridge/use-inspection.ts'
import { useLateText } from '../../i18n/late-text.ts'
import { useSelection } from '../../state/selection.ts'
import { MergeTable, type MergeText } from './merge-table.tsx'
import './merge.css'

/** What `kubectl apply` made of the selected thing, or would make of it now, field by field. */
export function MergePanel() {
  const text = useLateText('merge')
  const target = useSelection((selection) => selection.target)
  if (!text) return null
  return target ? <Selected target={target} text={text} /> : <Nothing text={text} />
}

function Selected({ target, text }: { readonly target: Target; readonly text: MergeText }) {
  const asked = useInspection(target)
  if (!asked) return null
  const merge = mergeIn(asked.inspection)
  return merge ? <Merge merge={merge} text={text} /> : <Nothing text={text} />
}

function mergeIn(inspection: Inspection | undefined): MergeView | undefined {
  if (inspection?.type === 'object') return inspection.merge
  return inspection?.type === 'message' ? inspection.api?.merge : undefined
}

function Nothing({ text }: { readonly text: MergeText }) {
  return (
    <div className="merge-empty">
      <GitMerge aria-hidden="true" />
      <p>{text.nothing}</p>
      <p>{text.nothingHint}</p>
    </div>
  )
}

function Merge({ merge, text }: { readonly merge: MergeView; readonly text: MergeText }) {
  return (
    <section className="merge" aria-label={text.title}>
      <header>
        <h2>
          {merge.kind} {merge.name}
        </h2>
        <p className={merge.outcome === 'refused' ? 'is-refused' : undefined}>{text.outcome[merge.outcome]}</p>
        <small>{text.way[merge.way]}</small>
      </header>
      <MergeTable merge={merge} text={text} />
    </section>
  )
}
