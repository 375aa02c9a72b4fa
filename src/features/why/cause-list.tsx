import { FileCode2, ScanSearch, TimerReset, VolumeX } from 'lucide-react'
import type { CauseStep, Why } from '#workers/contract/causes.ts'
import { MarkedSentence } from '../../explain/problems/marked-sentence.tsx'
import type { FactsText } from '../../i18n/explain/facts.ts'
import type { WhyText } from '../../i18n/panels/why.ts'
import { sentenceOf, visibleSteps } from '../../state/narration/visible-steps.ts'
import type { Depth } from '../../state/preferences.ts'
import { enqueueRequest } from '../../state/requests.ts'
import { timeText } from '../../state/time/time-text.ts'
import { inspectTarget, useSelection } from '../../state/views/selection.ts'
import { showPanel } from '../../state/workspace.ts'
import { classNames } from '../../ui/class-names.ts'
import { IconButton } from '../../ui/icon-button.tsx'
import { StepMark } from '../../ui/step-mark.tsx'
import { durationText } from './duration-text.ts'
import { isAbout } from './linked-step.ts'
import { upstreamOf } from './upstream.ts'

export type LinkedProps = {
  readonly answer: Why
  readonly hovered: number
  readonly onHover: (record: number) => void
  readonly onStep: (step: CauseStep) => void
}

/** The causes as sentences, the first on top. */
export function CauseList(
  props: LinkedProps & {
    readonly depth: Depth
    readonly text: WhyText
    readonly facts: FactsText
  },
) {
  const { answer, depth, text, facts } = props
  const target = useSelection((selection) => selection.target)
  const visible = visibleSteps(answer.steps, depth)
  return (
    <div className="why-list">
      {answer.problem && (
        <p className="why-note">
          <MarkedSentence sentence={answer.problem} />
        </p>
      )}
      {answer.failingCalls?.map(({ kind, namespace, name, hasNoReadyPod }) => (
        <p className="why-note" key={`${kind}/${namespace}/${name}`}>
          {(hasNoReadyPod ? text.callsFindNoPod : text.callsFail)(`${kind} ${name}`)}
        </p>
      ))}
      {answer.origin === 'cluster' && <p className="why-note">{text.cluster}</p>}
      {answer.origin === 'unknown' && <p className="why-note">{text.unknown}</p>}
      {answer.origin === 'forgotten' && <p className="why-note">{text.partly}</p>}
      <ol aria-label={text.chain}>
        {visible.map(({ step, hiddenBefore }, index) => {
          const afterMs = step.atMs - (visible[index - 1]?.step.atMs ?? step.atMs)
          const isAsked = index === visible.length - 1
          const upstream = depth === 'source' ? upstreamOf(step.fact) : ''
          return (
            <li
              key={step.id}
              className={classNames(
                'why-step',
                isAsked && 'is-asked',
                isAbout(step, target) && 'is-linked',
                step.id === props.hovered && 'is-hovered',
              )}
              onMouseEnter={() => props.onHover(step.id)}
            >
              <button type="button" className="why-step-body" onClick={() => props.onStep(step)}>
                <StepMark type={step.type} />
                <span className="why-sentence">
                  {sentenceOf(step, depth, facts)}
                  {step.isSilence && (
                    <em className="why-silence">
                      <VolumeX aria-hidden="true" /> {text.silence}
                    </em>
                  )}
                  {(step.isAgain || step.isPolled || step.isNoticed) && (
                    <em className="why-silence">
                      <TimerReset aria-hidden="true" />{' '}
                      {step.isNoticed ? text.noticed : step.isPolled ? text.polled : text.again}
                    </em>
                  )}
                  {upstream !== '' && <code className="why-code">{upstream}</code>}
                </span>
                <span className="why-when" data-tooltip={hiddenBefore > 0 ? text.hidden(hiddenBefore) : undefined}>
                  {index === 0 ? timeText(step.atMs) : text.after(durationText(afterMs))}
                </span>
              </button>
              {step.target && (
                <IconButton
                  size="small"
                  className="why-open"
                  label={text.open}
                  icon={<ScanSearch />}
                  onClick={() => step.target && inspectTarget(step.target)}
                />
              )}
              {index === 0 && answer.manifest && <ManifestLink manifest={answer.manifest} text={text} />}
            </li>
          )
        })}
      </ol>
    </div>
  )
}

/** Links to the line in the user's manifest. */
function ManifestLink(props: { readonly manifest: NonNullable<Why['manifest']>; readonly text: WhyText }) {
  const { file, line } = props.manifest
  return (
    <button
      type="button"
      className="why-file"
      data-tooltip={props.text.inFileHint}
      onClick={() => {
        showPanel('right', 'editor')
        enqueueRequest('source', { file, line })
      }}
    >
      <FileCode2 aria-hidden="true" />
      {props.text.inFile(file, line)}
    </button>
  )
}
