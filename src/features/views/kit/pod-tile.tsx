import { Trash2 } from 'lucide-react'
import { memo, type ReactNode } from 'react'
import { kubectl } from '#src/actions/table/command-line.ts'
import { kitText } from '#src/i18n/bundled/views/kit.ts'
import { useText } from '#src/i18n/text.ts'
import { podSigns } from '#src/state/views/pod-signs.ts'
import { classNames } from '#src/ui/class-names.ts'
import type { PodResponse, PodSummary } from '#workers/contract/view-models/pod-summary.ts'
import type { PodLook } from '#workers/contract/views.ts'
import { hueClass } from './card.tsx'
import { useRunCommand } from './command.tsx'
import { Status, type Tone } from './status.tsx'
import { useTarget } from './use-target.ts'

/** `tile` has three lines, `row` one, `chip` a sign and the end of the name, and `cell` only the sign. */
export type PodSize = 'tile' | 'row' | 'chip' | 'cell'

type PodTileProps = {
  readonly pod: PodSummary
  readonly size: PodSize
  readonly atMs: number
  readonly hue?: number
  /** Replaces the node's name in the last line. */
  readonly detail?: string | undefined
  /** Replaces the last line with something that is wrong although the API does not say so. */
  readonly problem?: string | undefined
  /** False where the stage need not measure it: it has no wire, and does not slide. */
  readonly isAnchored?: boolean
}

/** In characters. A narrow row shows only a response that fits whole. */
const maxShortResponse = 10

export const podTones: Readonly<Record<PodLook, Tone>> = {
  pending: 'waiting',
  creating: 'waiting',
  running: 'waiting',
  ready: 'good',
  backoff: 'bad',
  terminating: 'neutral',
  completed: 'good',
  failed: 'bad',
  unknown: 'bad',
}

/** The anchor is the pod's UID. Every query returns new objects, so a tile is rendered again only if their content differs. */
export const PodTile = memo(PodTileContent, (before, after) => appearanceOf(before) === appearanceOf(after))

function appearanceOf({ atMs, ...props }: PodTileProps): string {
  return JSON.stringify([props, Math.ceil(((props.pod.goneAtMs ?? atMs) - atMs) / 1000)])
}

function PodTileContent({ pod, size, atMs, hue = 0, detail, problem, isAnchored = true }: PodTileProps): ReactNode {
  const text = useText(kitText)
  const run = useRunCommand()
  const look = lookOf(pod)
  const isExact = podTones[look] === 'bad' || pod.status.startsWith('Init:')
  const state = isExact ? pod.status : look === 'creating' && pod.isPulling ? text.pod.pulling : text.pod[look]
  const secondsLeft = pod.goneAtMs === undefined ? 0 : Math.ceil((pod.goneAtMs - atMs) / 1000)
  const note =
    problem ??
    (secondsLeft > 0
      ? text.secondsLeft(secondsLeft)
      : pod.restarts > 0
        ? text.restarts(pod.restarts)
        : (detail ?? (pod.node || text.noNode)))
  const label = `${pod.name}: ${state}, ${note || pod.node}`
  const isWorded = size === 'tile' || size === 'row'
  const name = size === 'chip' ? pod.name.replace(/.*-/, '') : shortName(pod.name)
  return (
    <div
      data-anchor={isAnchored ? pod.uid : undefined}
      className={classNames('view-pod', `is-${size}`, `is-${look}`, hueClass(hue), problem && 'has-problem')}
    >
      <button
        type="button"
        aria-label={isWorded ? undefined : label}
        {...(isWorded ? { title: label } : { 'data-tooltip': label })}
        tabIndex={size === 'cell' ? -1 : undefined}
        {...useTarget({ type: 'object', uid: pod.uid })}
      >
        {size !== 'cell' && <PodName name={name} />}
        {isWorded && look === 'ready' && !problem && pod.response ? (
          <span
            className={classNames(
              'view-pod-response',
              responseText(pod.response).length <= maxShortResponse && 'is-short',
            )}
          >
            <Status tone="good" sign={podSigns.ready} />
            <span className="sr-only">{`${state}, ${text.latestResponse}: `}</span>
            <samp title={`${text.latestResponse}: ${responseText(pod.response)}`}>{responseText(pod.response)}</samp>
          </span>
        ) : (
          <Status
            tone={problem && !isWorded ? 'bad' : podTones[look]}
            sign={problem && !isWorded ? podSigns.failed : podSigns[look]}
          >
            {isWorded ? state : undefined}
          </Status>
        )}
        {isWorded && <span className="view-pod-note">{note}</span>}
      </button>
      {run && isWorded && look !== 'terminating' && (
        <button
          type="button"
          className="view-pod-delete"
          aria-label={text.deletePod(pod.name)}
          data-tooltip={text.deletePod(pod.name)}
          onClick={() => run(kubectl(pod, 'delete', 'pod', pod.name, '--wait=false'))}
        >
          <Trash2 aria-hidden="true" />
        </button>
      )}
    </div>
  )
}

function responseText({ status, text }: PodResponse): string {
  return status === 200 && text ? text : `${status} ${text}`
}

/** A long name is cut in the middle, because its end tells pods apart. */
function PodName({ name }: { readonly name: string }) {
  const split = Math.max(0, name.lastIndexOf('-'))
  return (
    <strong className="view-pod-name">
      <span>{name.slice(0, split)}</span>
      <span>{name.slice(split)}</span>
    </strong>
  )
}

/** How many pods are in each state, for when there are too many to label. */
export function PodCounts({ pods }: { readonly pods: readonly PodSummary[] }): ReactNode {
  const text = useText(kitText)
  const looks = pods.map(lookOf)
  return (
    <p className="view-pod-counts">
      {(Object.keys(podTones) as PodLook[])
        .filter((look) => looks.includes(look))
        .map((look) => (
          <Status key={look} tone={podTones[look]} sign={podSigns[look]}>
            {text.pod[look]} {looks.filter((one) => one === look).length}
          </Status>
        ))}
    </p>
  )
}

/** On a lost node, the containers' last report still says ready while the pod's condition does not. */
function lookOf({ look, isReady }: PodSummary): PodLook {
  return look === 'ready' && !isReady ? 'running' : look
}

/** Without the ReplicaSet's hash or the CronJob's time: `shop-7d876db474-k2x7p` becomes `shop-k2x7p`. */
export function shortName(podName: string): string {
  return podName.replace(/-(?:[b-df-hj-np-tv-z2-9]{6,10}|\d{8})(-[a-z0-9]{5})$/, '$1')
}
