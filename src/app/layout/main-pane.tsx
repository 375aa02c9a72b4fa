import { lazy, type ReactNode, useEffect, useState } from 'react'
import { ActionBar } from '../../actions/bar/action-bar.tsx'
import { PodGestures } from '../../actions/placement/pod-gestures.tsx'
import { AddMenu } from '../../explain/add/add-menu.tsx'
import { addWorkerCards } from '../../features/diagram/cards/machines/add-worker-card.tsx'
import { ObjectListControl } from '../../features/diagram/cards/objects/object-list.tsx'
import { PartsToggle } from '../../features/diagram/controls/parts-toggle.tsx'
import { Diagram } from '../../features/diagram/diagram.tsx'
import { LazyFlowSurface } from '../../features/diagram/viewport/lazy-flow-surface.tsx'
import { commonText } from '../../i18n/core/common.ts'
import { useText } from '../../i18n/text.ts'
import { useCluster } from '../../state/cluster/cluster-store.ts'
import { useCan, usePageLayout } from '../../state/mode/use-can.ts'
import { setAudienceActing } from '../../state/narration/audience.ts'
import { useStory } from '../../state/narration/story.ts'
import { usePlayback } from '../../state/time/playback.ts'
import { hideLoad, useChartChoices } from '../../state/views/chart-choices.ts'
import { homeView, useShownView } from '../../state/views/shown-view.ts'
import { useWelcome } from '../../state/welcome.ts'
import { LazyBoundary } from '../../ui/lazy-boundary.tsx'
import { PanelBoundary } from './panel-boundary.tsx'
import { ViewMenu } from './view-menu.tsx'
import { ViewSwitch } from './view-switch.tsx'

const FocusedView = lazy(async () => ({ default: (await import('../../features/views/focused-view.tsx')).FocusedView }))
const AwaitSubject = lazy(async () => ({
  default: (await import('../../features/views/focused-view.tsx')).AwaitSubject,
}))
const DiagramTraffic = lazy(async () => ({
  default: (await import('../../features/views/traffic/diagram-traffic.tsx')).DiagramTraffic,
}))
const StepViewSwitch = lazy(async () => ({
  default: (await import('../../features/views/step-view-switch.tsx')).StepViewSwitch,
}))

const addMenu = <AddMenu className="object-add" />

type Props = {
  readonly caption?: ReactNode
  readonly controls?: ReactNode
  /** The bar has room for **Show everything**, which otherwise takes a row of its own. */
  readonly hasPartsToggle?: boolean
}

/** The ships or a focused view, above the bar and the caption. */
export function MainPane(props: Props): ReactNode {
  const wanted = useShownView((shown) => shown.name)
  const hasInstructions = usePageLayout('instructions') !== undefined
  const awaitsSubject = usePageLayout('workspace') === 'diagram' && hasInstructions
  const [missing, setMissing] = useState('')
  // A lesson shows the diagram until the subject of its view exists. A talk gives that room to its text.
  const name = awaitsSubject && wanted === missing ? homeView : wanted
  const awaited = name === wanted ? undefined : wanted.split(':')[1]
  const text = useText(commonText)
  const hasTraffic = usePlayback((playback) => playback.hasTraffic)
  const hasClients = useCluster(({ machines }) => machines.get('visitors')?.role === 'visitors')
  const omitsStrip = useCan('omitTrafficStrip') && hasClients
  const showsLoad = useChartChoices(({ loadRequests }) => loadRequests > 0)
  const hasStory = useStory(({ view }) => view.current !== undefined)
  const shortensStories = useCan('shortenStories')
  useEffect(() => setAudienceActing(shortensStories), [shortensStories])
  const canAdd = useCan('extendCluster')
  const hasSwitch = useCan('switchPictures')
  const isUntouched = useWelcome(({ stage }) => stage === 'invitation')
  const hasChanges = usePlayback(({ changeCount }) => changeCount > 0)
  const diagram = (
    <Diagram
      surface={LazyFlowSurface}
      gestures={(layout) => <PodGestures layout={layout} />}
      extraCards={canAdd ? addWorkerCards : undefined}
      caption={props.caption}
      replacement={
        name !== homeView && (
          <PanelBoundary key={name}>
            <FocusedView name={name} onMissing={awaitsSubject ? () => setMissing(name) : undefined} />
          </PanelBoundary>
        )
      }
      footer={
        <>
          <LazyBoundary>
            {name === homeView && (omitsStrip ? showsLoad : hasTraffic) && (
              <DiagramTraffic onClose={omitsStrip ? hideLoad : undefined} />
            )}
          </LazyBoundary>
          <LazyBoundary>
            {name !== wanted && <AwaitSubject name={wanted} onFound={() => setMissing('')} />}
          </LazyBoundary>
          <LazyBoundary>{hasStory && <StepViewSwitch />}</LazyBoundary>
          <ActionBar
            mayHaveProblems={canAdd && hasChanges && !isUntouched}
            hint={awaited && text.awaitedView(awaited)}
            controls={
              <>
                {props.hasPartsToggle && name === homeView && <PartsToggle />}
                {hasSwitch && <ViewSwitch />}
                <ViewMenu />
                {props.controls}
              </>
            }
          />
        </>
      }
    />
  )
  return <ObjectListControl value={canAdd && addMenu}>{diagram}</ObjectListControl>
}
