import { type ReactNode, useEffect, useState } from 'react'
import type { RecordedInput } from '#workers/contract/recording.ts'
import { machineDetails, play } from '../../bridge/commands.ts'
import { homeInputs } from '../../features/builder/home-inputs.ts'
import { type NewCluster, NewClusterDialog } from '../../features/builder/new-cluster-dialog.tsx'
import { currentWriter } from '../../features/sessions/keep-session.ts'
import { openFresh } from '../../features/sessions/open-run.ts'
import { noFiles } from '../../state/files/file-buffer.ts'
import { type ClusterOffer, takeRequests, useRequests } from '../../state/requests.ts'
import { showRejection } from '../../state/storage/page-problems.ts'
import { currentPageView, showPageView } from '../../state/storage/page-view.ts'
import { defaultRecording } from '../runs/default-recording.ts'
import type { OverlayProps } from './overlay-props.ts'

const script = '.copy-images.sh'

export function NewClusterOverlay({ onClose }: OverlayProps): ReactNode {
  const [offer] = useState(() => useRequests.getState().clusterOffer?.[0])
  useEffect(() => void takeRequests('clusterOffer'), [])
  return (
    <NewClusterDialog
      offer={offer}
      isOwn={currentWriter().latest?.head.isOwn !== false}
      onStart={(cluster) => void start(cluster).catch(({ message }: Error) => showRejection(message))}
      onClose={onClose}
    />
  )
}

/** The new cluster plays, even if the current one is paused. */
async function start({ topology, files, offer }: NewCluster): Promise<void> {
  const { tabs } = currentPageView()
  // As inputs of the new run, they come before whatever is typed while it boots.
  const inputs = [...homeInputs(files), ...(offer ? await offerInputs(offer) : [])]
  const onStarted = (): void => {
    void play()
    if (tabs) showPageView({ tabs })
  }
  await openFresh(
    { ...defaultRecording(''), topology, inputs, untilMs: Math.sign(inputs.length) },
    { files: noFiles, onStarted },
  )
}

/** Copies Docker's images, and repeats the command that asked for the cluster. */
async function offerInputs({ command }: ClusterOffer): Promise<RecordedInput[]> {
  const images = await machineDetails('laptop', { type: 'image-script' })
  if (images.type === 'error') throw new Error(images.message)
  const base64 = images.type === 'image-script' ? images.base64 : ''
  const line = [base64 && `bash ~/${script}`, command].filter(Boolean).join('; ')
  return [
    ...(base64 ? [{ atMs: 0, type: 'file', name: script, base64 } as const] : []),
    ...(line ? [{ atMs: 0, type: 'exec', line } as const] : []),
  ]
}
