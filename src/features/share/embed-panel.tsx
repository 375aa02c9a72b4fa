import { ExternalLink } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { editorPage, fenceHash } from '#common/figure/editor-link.ts'
import { writeFence } from '#common/figure/fence.ts'
import type { SharedContents } from '#workers/contract/files.ts'
import type { ReleasedValues, SharedValues } from '#workers/contract/sharing.ts'
import { filesApi } from '../../bridge/commands.ts'
import { shareRun } from '../../bridge/files/share-run.ts'
import { listCluster } from '../../explain/files/shared-cluster.tsx'
import { SharedList } from '../../explain/files/shared-list.tsx'
import { embedPanelText } from '../../i18n/panels/embed-panel.ts'
import { useText } from '../../i18n/text.ts'
import { currentCluster } from '../../state/cluster/cluster-store.ts'
import { homeView, useShownView } from '../../state/views/shown-view.ts'
import { Toggle } from '../../ui/toggle.tsx'
import { runFence } from './run-fence.ts'
import { longestLink, packRun } from './run-link.ts'
import { ValueList } from './value-list.tsx'

/** The run as the text of a fence, in the forms that it allows. */
type Fences = {
  readonly commands: string | undefined
  readonly recording: string | undefined
  readonly values?: SharedValues
  readonly isLocked?: boolean
}

/** Leads to the figure editor, with this run as a fence. */
export function EmbedPanel(): ReactNode {
  const text = useText(embedPanelText)
  const [fences, setFences] = useState<Fences>()
  const [isExact, setIsExact] = useState(false)
  const [released, setReleased] = useState<ReleasedValues>([])
  useEffect(() => {
    let isCurrent = true
    void fencesOfRun(released)
      .catch(() => ({ commands: undefined, recording: undefined }))
      .then((made) => isCurrent && setFences(made))
    return () => {
      isCurrent = false
    }
  }, [released])
  if (!fences) return null
  const { commands, recording, values, isLocked } = fences
  const source = isExact ? recording : (commands ?? recording)
  return (
    <div className="embed-panel">
      <p>{text.intro}</p>
      {source !== undefined && <textarea readOnly rows={10} aria-label={text.fence} value={source} />}
      {commands === undefined ? (
        <p>{recording ? text.onlyRecording : isLocked ? text.locked : text.runTooLong}</p>
      ) : (
        recording && (
          <Toggle checked={isExact} onChange={setIsExact}>
            {text.exact}
          </Toggle>
        )
      )}
      {source !== undefined && <p>{text.commands}</p>}
      {values && <ValueList values={values} released={released} onRelease={setReleased} />}
      {source !== undefined && source === recording && <SharedList list={listFiles} intro={text.holds} />}
      <a
        className="ui-button is-primary is-medium"
        href={`${editorPage}${source ? fenceHash(source) : ''}`}
        target="_blank"
        rel="noopener"
      >
        <ExternalLink aria-hidden="true" />
        {text.open}
      </a>
    </div>
  )
}

async function listFiles(): Promise<SharedContents> {
  return { ...(await listCluster()), credentials: [] }
}

async function fencesOfRun(released: ReleasedValues): Promise<Fences> {
  const { recording: original, view } = await shareRun()
  const { recording, values } = await filesApi().figureRun(original, released)
  if (!recording) return { commands: undefined, recording, values, isLocked: true }
  const src = await packRun({ recording, view, name: '' })
  const { name } = useShownView.getState()
  const shown = name === homeView ? {} : { view: name }
  // A script does not keep the generated name of a pod.
  const script = /^(pod|scheduler):.*-\w{5}$/.test(name)
    ? undefined
    : runFence({ ...original, inputs: recording.inputs }, [...currentCluster().objects.values()])
  return {
    commands: script && writeFence({ ...script, attributes: { ...shown, ...script.attributes } }),
    values,
    // Without its checkpoint, a run whose first inputs are gone would be another cluster.
    recording:
      original.base?.inputCount === 0 || src.length > longestLink
        ? undefined
        : writeFence({ attributes: { ...shown, src }, blocks: [] }),
  }
}
