// The rest of the report below the problems: what was not checked or was accepted, warnings, notes, and what the verdict rests on.
import { type ReactNode, useState } from 'react'
import type { Coverage, Report } from '#workers/contract/report.ts'
import { problemText } from '../../i18n/explain/problems.ts'
import { useText } from '../../i18n/text.ts'
import { describeCluster, setUpDescribedNodes } from '../../state/input/describe-cluster.ts'
import { useEditor } from '../../state/input/editor.ts'
import { Button } from '../../ui/button.tsx'
import { MarkedSentence } from './marked-sentence.tsx'
import { predictsFailure } from './predicts-failure.ts'
import { ProblemList, SourceLink } from './problem-list.tsx'
import './problem-list.css'

type Props = { readonly report: Omit<Report, 'problems'>; readonly canAct: boolean }

export function ReportDetails({ report, canAct }: Props): ReactNode {
  const { notChecked, accepted, warnings, notes, coverage, description } = report
  const text = useText(problemText)
  const hasEditor = useEditor(({ hasWorkspace }) => hasWorkspace)
  const { ready, notReady, idle } = coverage.workloads
  const leadsWithNotes = notes.some(predictsFailure)
  const warningList = warnings.length > 0 && (
    <details className="report-section" open>
      <summary>{text.warnings(warnings.length)}</summary>
      {warnings.map(({ image, text: sentence, source }) => (
        <p key={`${image} ${sentence.en}`} lang={sentence.en === sentence.ko ? 'en' : undefined}>
          {image && <code title={image}>{image.replace(/^.*\/|@.*/g, '')}</code>} <MarkedSentence sentence={sentence} />{' '}
          {source && <SourceLink source={source} />}
        </p>
      ))}
    </details>
  )
  return (
    <>
      {description?.needsNodes && <NodeSetup file={description.file} canAct={canAct} />}
      {notChecked.length > 0 && <ProblemList problems={notChecked} canAct={canAct} isNotChecked />}
      {accepted.length > 0 && (
        <details className="report-section">
          <summary>{text.accepted(accepted.length)}</summary>
          {accepted.map(({ id, title, reason }) => (
            <p key={id}>
              <MarkedSentence sentence={title} /> <q>{reason}</q>
            </p>
          ))}
        </details>
      )}
      {!leadsWithNotes && warningList}
      {notes.length > 0 && (
        <details className="report-section" open>
          <summary>{text.notes(notes.length)}</summary>
          {notes.map(({ id, title, advice, source }) => (
            <p key={id}>
              <MarkedSentence sentence={title} /> {advice && <MarkedSentence sentence={advice} />}{' '}
              {source && <SourceLink source={source} />}
            </p>
          ))}
        </details>
      )}
      {leadsWithNotes && warningList}
      <details className="report-section">
        <summary>{text.coverage(ready.length, ready.length + notReady.length + idle.length, idle.length)}</summary>
        <CoverageList coverage={coverage} />
        {coverage.images.guessed.length > 0 && <p>{text.standIns(coverage.images.guessed.length)}</p>}
        {canAct && hasEditor && (
          <Button size="small" onClick={() => void describeCluster(text.draftComment)}>
            {text.describeCluster}
          </Button>
        )}
      </details>
    </>
  )
}

function CoverageList({ coverage: { files, workloads, images } }: { readonly coverage: Coverage }): ReactNode {
  const text = useText(problemText)
  const rows = [
    [text.files, files] as const,
    ...(['notReady', 'idle'] as const).map((state) => [text[state], workloads[state].map(({ name }) => name)] as const),
    ...(['modeled', 'described', 'guessed', 'notRun'] as const).map((kind) => [text[kind], images[kind]] as const),
  ]
  return (
    <dl>
      {rows
        .filter(([, names]) => names.length > 0)
        .map(([label, names]) => (
          <div key={label}>
            <dt>
              {label} ({names.length})
            </dt>
            <dd>
              <code>{names.join(', ')}</code>
            </dd>
          </div>
        ))}
    </dl>
  )
}

function NodeSetup({ file, canAct }: { readonly file: string; readonly canAct: boolean }): ReactNode {
  const text = useText(problemText)
  const [isPending, setPending] = useState(false)
  const setUp = (): void => {
    setPending(true)
    void setUpDescribedNodes().finally(() => setPending(false))
  }
  return (
    <div className="report-section">
      <p>{text.otherNodes(file)}</p>
      {canAct && (
        <Button size="small" disabled={isPending} onClick={setUp}>
          {isPending ? text.adding : text.setUpNodes}
        </Button>
      )}
    </div>
  )
}
