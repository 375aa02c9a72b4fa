import { memo } from 'react'
import type { PodLook, SandboxView } from '../../../../../workers/contract.ts'
import { type Messages, useText } from '../../../../i18n/text.ts'
import { currentCluster, useCluster, useObject, useSandbox } from '../../../../state/cluster-store.ts'
import { inspectTarget, targetKey, useSelection } from '../../../../state/selection.ts'
import type { Grouping } from '../../../../state/workspace.ts'
import { classNames } from '../../../../ui/class-names.ts'
import { colourOf, isOutdated } from '../../layout/groups.ts'
import type { Rect } from '../../layout/layout.ts'
import { isDimmed } from '../../layout/pod-filter.ts'
import type { Stowage } from '../../layout/pod-grid.ts'
import { tileName } from '../../layout/tile-name.ts'
import { useShown } from '../use-shown.ts'
import { PodGlyph } from './pod-glyph.tsx'
import './pod-tile.css'

/** Narrower tiles have smaller words. */
const tightWidth = 80

type Look = PodLook | 'orphan'

/** A pod as a container in the hold: its owner is the colour, its state the outline, the fill, a glyph and a word. */
export const PodTile = memo(function PodTile(props: {
  readonly uid: string
  readonly machine: string
  readonly box: Rect
  readonly detail: Stowage['detail']
  readonly grouping: Grouping
  /** The machine is off: what is drawn is what the API still says. */
  readonly isGhost: boolean
}) {
  const text = useText('diagram')
  const { uid, detail, grouping } = props
  const pod = useObject(uid)
  const sandbox = useSandbox(props.machine, uid)
  const colour = useCluster((cluster) => colourOf(cluster, grouping, pod) ?? 'system')
  const rootName = useCluster((cluster) => cluster.objects.get(pod?.root ?? '')?.name ?? '')
  const key = targetKey({ type: 'object', uid })
  const isSelected = useSelection((selection) => targetKey(selection.target) === key)
  const isInShade = useSelection(({ search, group }) => isDimmed(currentCluster(), { grouping, search, group }, uid))
  const isKin = useSelection(({ target }) => {
    if (target?.type !== 'object' || pod === undefined || pod.namespace === 'kube-system') return false
    return !isSelected && currentCluster().objects.get(target.uid)?.root === pod.root
  })
  const isOld = useCluster((cluster) => isOutdated(cluster, pod))
  const isFlying = useCluster((cluster) => cluster.flights.some((flight) => flight.uid === uid))
  const look: Look = pod?.pod?.look ?? 'orphan'
  const goneAtMs = look === 'terminating' ? pod?.goneAtMs : undefined
  const secondsLeft = useShown(goneAtMs !== undefined, (nowMs) =>
    Math.max(0, Math.ceil(((goneAtMs ?? 0) - nowMs) / 1000)),
  )
  const pull = look === 'creating' ? sandbox?.pull : undefined
  const pulled = useShown(pull !== undefined, (nowMs) => Math.round(partOf(pull, nowMs) * 100))
  const word =
    goneAtMs !== undefined
      ? `${pod?.pod?.status} ${text.gone(secondsLeft)}`
      : pull
        ? text.pulling(pulled)
        : (pod?.pod?.status ?? text.orphan)
  const isTight = detail === 'words' && props.box.width < tightWidth
  const name = pod?.name ?? sandbox?.podName ?? ''
  return (
    <button
      type="button"
      id={key}
      tabIndex={-1}
      className={classNames(
        'pod-tile',
        `look-${look}`,
        `detail-${detail}`,
        isTight && 'is-tight',
        props.isGhost && 'is-ghost',
        isOld && 'is-old',
        isSelected && 'is-selected',
        isKin && 'is-kin',
        isInShade && 'is-dimmed',
        isFlying && 'is-flying',
      )}
      style={{
        left: props.box.x,
        top: props.box.y,
        width: props.box.width,
        height: props.box.height,
        ['--owner' as string]: `var(--owner-${colour})`,
        ['--fill' as string]: `${pull ? pulled : fillOf(look, sandbox)}%`,
      }}
      aria-label={`${text.pod(name, word)}${props.isGhost ? `, ${text.ghost}` : ''}`}
      data-tooltip={`${name} · ${word}`}
      onClick={(event) => {
        event.stopPropagation()
        inspectTarget({ type: 'object', uid })
      }}
    >
      {(detail === 'word' || (detail === 'glyph' && look !== 'ready')) && <PodGlyph look={look} />}
      {(detail === 'words' || detail === 'word') && (
        <span className="pod-words">
          <PodName parts={tileName(name, pod?.namespace ?? '', rootName, detail === 'word')} />
          {detail === 'words' && (
            <span className="pod-state">
              <PodGlyph look={look} />
              <span className="pod-status">{shortWord(text, look, word, isOld, isTight)}</span>
            </span>
          )}
        </span>
      )}
      {look === 'backoff' && (pod?.pod?.restarts ?? 0) > 0 && detail !== 'cell' && (
        <span className="pod-restarts">{pod?.pod?.restarts}</span>
      )}
    </button>
  )
})

function PodName({ parts: [stem, ending] }: { readonly parts: readonly [string, string] }) {
  return (
    <span className="pod-name">
      <span>{stem}</span>
      <span className="pod-ending">{ending}</span>
    </span>
  )
}

/** What fits on the tile: the seconds of one that goes before its state, of an old one that it is. */
function shortWord(text: Messages['diagram'], look: Look, word: string, isOld: boolean, isTight: boolean): string {
  if (look === 'terminating') return word.split(' ').slice(1).join(' ') || word
  if (!isOld) return word
  return isTight ? text.old : `${text.old} · ${word}`
}

/** In percent. */
function fillOf(look: Look, sandbox: SandboxView | undefined): number {
  if (look === 'creating') return sandbox ? 85 : 0
  return look === 'pending' ? 0 : 100
}

/** How much of an image has been pulled, from 0 to 1. */
function partOf(pull: SandboxView['pull'], nowMs: number): number {
  if (!pull) return 1
  const length = pull.endsAtMs - pull.startedAtMs
  return length > 0 ? Math.max(0, Math.min(1, (nowMs - pull.startedAtMs) / length)) : pull.progress
}
