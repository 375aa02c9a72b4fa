import { Play } from 'lucide-react'
import { lazy, type ReactNode, useEffect } from 'react'
import type { Target } from '../../workers/contract/target.ts'
import { followStory, resumeCluster } from '../bridge/story.ts'
import { autoscalingText } from '../i18n/explain/autoscaling.ts'
import { type ExplanationText, explanationText } from '../i18n/explain/explanation.ts'
import { type Glossary, glossaryText } from '../i18n/explain/glossary.ts'
import { useText } from '../i18n/text.ts'
import { useCluster } from '../state/cluster/cluster-store.ts'
import { installationOf } from '../state/cluster/installation.ts'
import { runInTerminal } from '../state/input/command-request.ts'
import { useCan } from '../state/mode/use-can.ts'
import { setSpotlight } from '../state/narration/spotlight.ts'
import { useStory } from '../state/narration/story.ts'
import { select, targetKey } from '../state/views/selection.ts'
import { Button } from '../ui/button.tsx'
import { LazyBoundary } from '../ui/lazy-boundary.tsx'
import { activityOf } from './activity.ts'
import { CommandText } from './command-text.tsx'
import { commandOf } from './command-to-try.ts'
import { GlossaryText } from './glossary-text.tsx'
import { OutageComparison } from './node-outage.tsx'
import { peersOf } from './peers.ts'
import { ScaleDownWait } from './scale-down-wait.tsx'
import { componentInPod, kindEntry, type Subject, subjectOf } from './subject.ts'
import './explanation.css'

const SetupGuide = lazy(async () => ({ default: (await import('./setup/setup-guide.tsx')).SetupGuide }))

type Entry = { readonly what: string; readonly without: string }
type Props = {
  readonly target: Target
  /** Leaves out the buttons that change the cluster or need the terminal. */
  readonly isReadOnly?: boolean
}

/** What a component, node or object is, what it talks to and does, what breaks without it, and a command to run. */
export function Explanation({ target, isReadOnly = false }: Props): ReactNode {
  useEffect(followStory, [])
  const text = useText(explanationText)
  const glossary = useText(glossaryText)
  const cluster = useCluster((mirror) => mirror)
  const outages = new Map(useStory(({ view }) => view.outages).map((outage) => [outage.node, outage]))
  const seesClues = useCan('seeClues')
  const seesCauses = useCan('seeCauses')
  const { explain } = useText(autoscalingText)
  const subject = subjectOf(target, cluster)
  const peers = subject ? peersOf(subject, cluster) : []
  // The diagram draws lines to related objects. As subjects, they would unfold old revisions and system objects.
  const components = peers.flatMap(({ targets }) => targets).filter(({ type }) => type !== 'object')
  useEffect(() => setSpotlight('explanation', [target, ...components].map(targetKey)))
  useEffect(() => () => setSpotlight('explanation', []), [])
  const entry = subject && entryOf(subject, glossary, text)
  if (!entry) return null
  const machine = subject.type === 'object' ? undefined : subject.machine
  const guide = machine?.image && (
    <LazyBoundary>
      <SetupGuide machine={machine.name} isReadOnly={isReadOnly} />
    </LazyBoundary>
  )
  const what = (
    <>
      <h3>{text.what}</h3>
      <p>
        <GlossaryText isEmbedded={isReadOnly}>{entry.what}</GlossaryText>
      </p>
    </>
  )
  if (!seesClues) return <div className="explanation">{what}</div>
  if (subject.type === 'node' && guide && !subject.machine.setup?.member) return guide
  if (
    subject.type === 'component' &&
    installationOf(cluster, subject.machine.name, subject.component.name) !== 'present'
  )
    return (
      <div className="explanation">
        {what}
        {guide}
      </div>
    )
  const outage = subject.type === 'node' && outages.get(subject.machine.name)
  const command = commandOf(subject)
  const autoscaling = seesCauses && subject.type === 'object' ? subject.object.autoscaling : undefined
  const activity = autoscaling ? explain(autoscaling) : activityOf(subject, cluster, outages, text.activity)
  return (
    <div className="explanation">
      {subject.type === 'node' && guide}
      {what}
      <h3>{subject.type === 'component' ? text.talksTo : text.worksWith}</h3>
      <div className="explanation-peers">
        {peers.length === 0 && text.noPeers}
        {peers.map(({ label, targets }) => (
          <Button key={label} size="small" translate="no" onClick={() => select(targets[0])}>
            {label === 'visitors' ? glossary.components.visitors.name : label}
            {targets.length > 1 && ` ×${targets.length}`}
          </Button>
        ))}
      </div>
      <h3>{text.now}</h3>
      {outage ? <OutageComparison outage={outage} /> : <p>{activity}</p>}
      <ScaleDownWait autoscaling={autoscaling} />
      <h3>{text.without}</h3>
      <p>
        <GlossaryText isEmbedded={isReadOnly}>{entry.without}</GlossaryText>
      </p>
      <h3>{text.command}</h3>
      <div className="explanation-command">
        <code>
          <CommandText>{command}</CommandText>
        </code>
        {!isReadOnly && (
          <Button size="small" icon={<Play />} onClick={() => void perform(command)}>
            {text.run}
          </Button>
        )}
      </div>
    </div>
  )
}

/** A paused cluster would show no effect. */
async function perform(line: string): Promise<void> {
  await resumeCluster()
  runInTerminal(line)
}

function entryOf(subject: Subject, glossary: Glossary, text: ExplanationText): Entry | undefined {
  const components = new Map<string, Entry>(Object.entries(glossary.components))
  if (subject.type === 'component') return components.get(subject.component.name)
  if (subject.type === 'node')
    return subject.machine.role === 'control-plane'
      ? { what: glossary.concepts.controlPlane.what, without: text.controlPlaneWithout }
      : glossary.kinds.Node
  const { object } = subject
  const component = components.get(componentInPod(object))
  if (!component) return kindEntry(object, glossary)
  const deletion = object.labels['tier'] === 'control-plane' ? text.mirrorPodWithout : text.systemPodWithout
  return { what: component.what, without: `${component.without} ${deletion}` }
}
