import { Play } from 'lucide-react'
import { type ReactNode, useEffect, useId, useState } from 'react'
import { presetMinors, simulatedVersion } from '#common/recording/kubernetes-version.ts'
import { applyChange, hasPresetControlPlane } from '#common/recording/machine-rules.ts'
import { defaultWorkerCount, type TopologyKind, topologyKinds, topologyOf } from '#common/recording/topologies.ts'
import type { ExportedFile } from '#workers/contract/files.ts'
import type { MachineChange, Topology } from '#workers/contract/topology.ts'
import { FileChoices } from '../../explain/files/file-choices.tsx'
import { builderText } from '../../i18n/panels/builder.ts'
import { useText } from '../../i18n/text.ts'
import type { FileGroup } from '../../state/files/group-files.ts'
import type { ClusterOffer } from '../../state/requests.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { KindChoices } from './kind-choices.tsx'
import { MachineEditor } from './machine-editor.tsx'
import { type Home, readHome } from './read-home.ts'
import { WorkerCount } from './worker-count.tsx'

export type NewCluster = {
  readonly topology: Topology
  readonly files: readonly Required<ExportedFile>[]
  /** Undefined if the user has chosen another kind than was offered. */
  readonly offer: ClusterOffer | undefined
}

type Props = {
  readonly offer: ClusterOffer | undefined
  /** False in a lesson and in someone's link, whose files start unticked. */
  readonly isOwn: boolean
  readonly onStart: (cluster: NewCluster) => void
  readonly onClose: () => void
}

const mainKinds: readonly TopologyKind[] = ['single', 'minikube', 'kind', 'cloud']
/** What a tutorial may have set up before it starts its cluster. */
const toolSettings = ['.bashrc', '.minikube/config', '.config/helm/repositories.yaml', '.cache/helm']

const presetOf = (kind: TopologyKind): Topology => topologyOf(defaultWorkerCount(kind), kind, undefined, 'page')

export function NewClusterDialog({ offer, isOwn, onStart, onClose }: Props): ReactNode {
  const text = useText(builderText)
  const id = useId()
  const [kind, setKind] = useState(offer?.kind ?? 'single')
  const [topology, setTopology] = useState(() => presetOf(kind))
  const [isDetailed, setIsDetailed] = useState(false)
  const [home, setHome] = useState<Home | 'reading' | 'unreadable'>('reading')
  const [ticked, setTicked] = useState<readonly FileGroup[]>([])
  useEffect(() => {
    readHome(offer ? toolSettings : []).then(
      (found) => {
        setHome(found)
        setTicked(found.groups.filter(({ withheld }) => (isOwn || offer) && !withheld))
      },
      () => setHome('unreadable'),
    )
  }, [offer, isOwn])
  const { machines, kubernetesVersion = simulatedVersion } = topology
  const hasKubernetes = hasPresetControlPlane(machines)
  const chooseKind = (next: TopologyKind): void => {
    setKind(next)
    setTopology({ ...presetOf(next), kubernetesVersion })
  }
  const change = async (one: MachineChange): Promise<string> => {
    setTopology({ ...topology, machines: applyChange(machines, one) })
    return ''
  }
  const start = (): void => {
    const paths = new Set(ticked.flatMap((group) => group.paths))
    onStart({
      topology: { ...topology, kubernetesVersion: hasKubernetes ? kubernetesVersion : simulatedVersion },
      files: (typeof home === 'string' ? [] : home.files).flatMap(({ content, ...file }) =>
        content && paths.has(file.name) ? { ...file, content } : [],
      ),
      offer: offer?.kind === kind ? offer : undefined,
    })
    onClose()
  }
  return (
    <Dialog title={text.fresh.title} closeLabel={text.close} onClose={onClose} width={680}>
      <MachineEditor machines={machines} isLive={false} onChange={change}>
        {(list) => (
          <>
            <KindChoices kinds={mainKinds} value={kind} onChange={chooseKind} />
            <details open={isDetailed} onToggle={({ currentTarget }) => setIsDetailed(currentTarget.open)}>
              <summary>{text.fresh.more}</summary>
              <div className="builder">
                <KindChoices
                  kinds={topologyKinds.filter((one) => !mainKinds.includes(one))}
                  value={kind}
                  onChange={chooseKind}
                />
                <div className="builder-fields">
                  <WorkerCount
                    text={text}
                    machines={machines}
                    onChange={(next) => setTopology({ ...topology, machines: next })}
                  />
                  {hasKubernetes && (
                    <div className="builder-field">
                      <label htmlFor={id}>{text.version}</label>
                      <select
                        id={id}
                        value={kubernetesVersion}
                        onChange={({ target }) => setTopology({ ...topology, kubernetesVersion: target.value })}
                      >
                        {presetMinors.map((one) => (
                          <option key={one}>{one}</option>
                        ))}
                      </select>
                      {kubernetesVersion !== simulatedVersion && <p>{text.fresh.sameApi(simulatedVersion)}</p>}
                    </div>
                  )}
                </div>
                {!hasKubernetes && (
                  <p className="builder-note">
                    {text.bare} <a href="?lesson=kubeadm">{text.bareLesson}</a>
                  </p>
                )}
                {list}
              </div>
            </details>
            {typeof home !== 'string' && home.groups.length > 0 && (
              <div className="builder-field">
                <div className="builder-buttons">
                  <h3>{text.fresh.files}</h3>
                  <Button
                    size="small"
                    variant="quiet"
                    onClick={() => setTicked(ticked.length > 0 ? [] : home.groups.filter(({ withheld }) => !withheld))}
                  >
                    {ticked.length > 0 ? text.fresh.none : text.fresh.all}
                  </Button>
                </div>
                <FileChoices label={text.fresh.files} groups={home.groups} ticked={ticked} onChange={setTicked} />
              </div>
            )}
            <div className="builder-buttons builder-start">
              <p className="builder-note">
                {typeof home === 'string'
                  ? text.fresh[home]
                  : offer?.kind === kind
                    ? text.fresh.repeats
                    : text.fresh.keeps}
              </p>
              <Button variant="primary" icon={<Play />} disabled={home === 'reading'} onClick={start}>
                {text.start}
              </Button>
            </div>
          </>
        )}
      </MachineEditor>
    </Dialog>
  )
}
