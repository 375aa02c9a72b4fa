import type { CSSProperties } from 'react'
import type { Bound, DeploymentRollout } from '../../../../workers/contract/workings.ts'
import { inspectTarget } from '../../../state/selection.ts'
import { timeText } from '../../../state/time-text.ts'
import { Facts } from '../sections.tsx'
import { NextStep } from './next-step.tsx'
import { lengthText, useSecondsUntil } from './time-left.ts'
import type { WorkingsText } from './workings-text.ts'

type Props = { readonly rollout: DeploymentRollout; readonly text: WorkingsText }

/** The arithmetic of a rollout: how many pods there may be, how many have to be available, and what that leaves to do. */
export function DeploymentPage({ rollout, text }: Props) {
  const { strategy, replicas, maxSurge, maxUnavailable, most, least } = rollout
  const isTight = strategy === 'RollingUpdate' && rollout.there >= most && rollout.available <= least
  return (
    <div className="workings">
      <PodBar rollout={rollout} text={text} />
      {strategy === 'Recreate' ? (
        <p className="workings-note">{text.recreate}</p>
      ) : (
        <Facts
          facts={[
            ['maxSurge', shareText(maxSurge, replicas, text.roundedUp, text)],
            [
              'maxUnavailable',
              maxUnavailable.pods > maxUnavailable.exact
                ? text.raised
                : shareText(maxUnavailable, replicas, text.roundedDown, text),
            ],
          ]}
        />
      )}
      <ReplicaSets rollout={rollout} text={text} />
      <NextStep
        step={rollout.next}
        text={text}
        {...(isTight ? { why: text.tight(rollout.there, rollout.available) } : {})}
      />
      {rollout.deadline && <DeadlineNote deadline={rollout.deadline} text={text} />}
    </div>
  )
}

/** `25% of 3 is 0.75, rounded up: 1`; of a plain number only that. */
function shareText({ written, exact, pods }: Bound, of: number, rounded: string, text: WorkingsText): string {
  if (!written.endsWith('%')) return written
  return `${text.share(written, of, String(exact))}${exact === pods ? '' : `, ${rounded}: ${pods}`}`
}

/** Every pod a piece: those that are available first, then the others, then the room that is left. */
function PodBar({ rollout, text }: Props) {
  const { replicas, maxSurge, maxUnavailable, most, least, there, available, replicaSets } = rollout
  const count = (isNew: boolean, isAvailable: boolean) =>
    replicaSets
      .filter((each) => each.isNew === isNew)
      .reduce((sum, each) => sum + (isAvailable ? each.available : each.there - each.available), 0)
  const pieces = [
    ['is-old', count(false, true)],
    ['is-new', count(true, true)],
    ['is-new is-waiting', count(true, false)],
    ['is-old is-waiting', count(false, false)],
    ['is-free', most - there],
  ] as const
  const whole = Math.max(most, there, 1)
  return (
    <div className="pod-bar" style={{ '--whole': whole } as CSSProperties}>
      <div className="pod-bar-pods" role="img" aria-label={text.bar(there, available)}>
        {pieces.map(([look, pods]) =>
          pods > 0 ? <i key={look} className={look} style={{ '--pods': pods } as CSSProperties} /> : null,
        )}
      </div>
      {least > 0 && (
        <p className="pod-bar-bound" style={{ '--pods': least } as CSSProperties}>
          <span>
            {text.least(least)} <code>{`${replicas} − ${maxUnavailable.pods}`}</code>
          </span>
        </p>
      )}
      <p className="pod-bar-bound" style={{ '--pods': most } as CSSProperties}>
        <span>
          {text.most(most)} <code>{`${replicas} + ${maxSurge.pods}`}</code>
        </span>
      </p>
    </div>
  )
}

function ReplicaSets({ rollout: { replicaSets }, text }: Props) {
  return (
    <table className="workings-table">
      <thead>
        <tr>
          <th scope="col">{text.replicaSet}</th>
          {[text.wanted, text.there, text.ready, text.available].map((column) => (
            <th scope="col" className="is-number" key={column}>
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {replicaSets.map((each) => (
          <tr key={each.uid}>
            <th scope="row">
              <button
                type="button"
                className="reference"
                onClick={() => inspectTarget({ type: 'object', uid: each.uid })}
              >
                {each.name}
              </button>
              <small>
                <i className={each.isNew ? 'pod-swatch is-new' : 'pod-swatch is-old'} aria-hidden="true" />
                {each.isNew ? text.isNew : text.isOld} · {text.revision(each.revision)}
              </small>
            </th>
            {[each.wanted, each.there, each.ready, each.available].map((value, column) => (
              <td className="is-number" key={column}>
                {value}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function DeadlineNote(props: {
  readonly deadline: NonNullable<DeploymentRollout['deadline']>
  readonly text: WorkingsText
}) {
  const { deadline, text } = props
  const left = useSecondsUntil(deadline.atMs)
  return (
    <p className={deadline.isPassed ? 'workings-note is-warning' : 'workings-note'}>
      {deadline.isPassed
        ? text.deadlinePassed(deadline.seconds)
        : text.deadline(timeText(deadline.atMs, 0), lengthText(left, text))}
    </p>
  )
}
