import { ExternalLink } from 'lucide-react'
import { type ReactNode, useEffect, useState } from 'react'
import { writeFence } from '#embed/fence.ts'
import { editorPage, fenceHash } from '#embed/figure-editor/editor-link.ts'
import { shareRun } from '../../bridge/files/share-run.ts'
import { SharedCluster } from '../../explain/files/shared-cluster.tsx'
import { embedPanelText } from '../../i18n/panels/embed-panel.ts'
import { useText } from '../../i18n/text.ts'
import { currentCluster } from '../../state/cluster/cluster-store.ts'
import { homeView, useShownView } from '../../state/views/shown-view.ts'
import { Toggle } from '../../ui/toggle.tsx'
import { runFence } from './run-fence.ts'
import { longestLink, packRun } from './run-link.ts'

/** The run as the text of a fence, in the forms that it allows. */
type Fences = { readonly commands: string | undefined; readonly recording: string | undefined }

/** Leads to the figure editor, with this run as a fence. */
export function EmbedPanel(): ReactNode {
  const text = useText(embedPanelText)
  const [fences, setFences] = useState<Fences>()
  const [isExact, setIsExact] = useState(false)
  useEffect(
    () => void fencesOfRun().then(setFences, () => setFences({ commands: undefined, recording: undefined })),
    [],
  )
  if (!fences) return null
  const { commands, recording } = fences
  const source = isExact ? recording : (commands ?? recording)
  return (
    <div className="embed-panel">
      <p>{text.intro}</p>
      {source !== undefined && <textarea readOnly rows={10} aria-label={text.fence} value={source} />}
      {commands === undefined ? (
        <p>{recording ? text.onlyRecording : text.runTooLong}</p>
      ) : (
        recording && (
          <Toggle checked={isExact} onChange={setIsExact}>
            {text.exact}
          </Toggle>
        )
      )}
      {source !== undefined && source === recording && <SharedCluster />}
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

async function fencesOfRun(): Promise<Fences> {
  const { recording, view } = await shareRun()
  const src = await packRun({ recording, view, name: '' })
  const { name } = useShownView.getState()
  const shown = name === homeView ? {} : { view: name }
  // A script does not keep the generated name of a pod.
  const script = /^(pod|scheduler):.*-\w{5}$/.test(name)
    ? undefined
    : runFence(recording, [...currentCluster().objects.values()])
  return {
    commands: script && writeFence({ ...script, attributes: { ...shown, ...script.attributes } }),
    recording: src.length > longestLink ? undefined : writeFence({ attributes: { ...shown, src }, blocks: [] }),
  }
}
