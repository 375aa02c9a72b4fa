import { ExternalLink, ShipWheel } from 'lucide-react'
import { lazy, type MouseEvent, type ReactNode, Suspense, useEffect, useState } from 'react'
import { PanelBoundary } from '../src/app/panel-boundary.tsx'
import { panels } from '../src/app/panels.tsx'
import * as commands from '../src/bridge/commands.ts'
import { Diagram } from '../src/features/diagram/diagram.tsx'
import { LightSurface } from '../src/features/diagram/viewport/light-surface.tsx'
import { packRun } from '../src/features/share/run-link.ts'
import { Transport } from '../src/features/timeline/transport.tsx'
import { embedText } from '../src/i18n/embed-text.ts'
import { currentText } from '../src/i18n/text.ts'
import { currentPageView } from '../src/state/page-view.ts'
import { usePreferences, useTheme } from '../src/state/preferences.ts'
import { useMedia } from '../src/state/use-media.ts'
import { LazyBoundary } from '../src/ui/lazy-boundary.tsx'
import { TooltipLayer } from '../src/ui/tooltip-layer.tsx'
import { useClip } from './clip.ts'
import type { Options, Viewable } from './options.ts'

const Tabs = lazy(async () => ({ default: (await import('../src/ui/tabs.tsx')).Tabs }))
const Architecture = lazy(async () => ({ default: (await import('./architecture.tsx')).Architecture }))
const ArchitectureHint = lazy(async () => ({ default: (await import('./architecture.tsx')).ArchitectureHint }))
const Captions = lazy(async () => ({ default: (await import('./captions.tsx')).Captions }))
const PlayerControls = lazy(async () => ({ default: (await import('./player-parts.tsx')).PlayerControls }))
const PosterButton = lazy(async () => ({ default: (await import('./player-parts.tsx')).PosterButton }))
const Problems = lazy(async () => ({ default: (await import('./player-parts.tsx')).Problems }))

/** The requested views, with captions and the playback controls below them. */
export function Widget({ options }: { readonly options: Options }) {
  const theme = useTheme()
  useEffect(() => {
    document.documentElement.dataset['theme'] = theme
  }, [theme])
  const text = embedText(usePreferences((preferences) => preferences.language))
  const { range, hasCaptions, isPoster, problems } = useClip()
  const { view } = options
  const isWide = useMedia('(min-width: 700px)')
  const diagrams = view.filter((name) => name === 'diagram' || name === 'architecture')
  const isSplit = isWide && view.includes('editor') && diagrams.length > 0
  const isFigure = view.join() === 'architecture' && !range
  return (
    <>
      <div className="widget" inert={isPoster}>
        <LazyBoundary>{problems.length > 0 && <Problems />}</LazyBoundary>
        <div className={isSplit ? 'widget-views is-split' : 'widget-views'}>
          {isSplit && <Views names={view.filter((name) => !diagrams.some((other) => other === name))} />}
          <Views names={isSplit ? diagrams : view} />
        </div>
        {hasCaptions && (
          <div className="widget-captions">
            <LazyBoundary>{!isPoster && <Captions />}</LazyBoundary>
          </div>
        )}
        <div className={range ? 'widget-bar has-player' : 'widget-bar'}>
          <LazyBoundary>{isFigure ? <ArchitectureHint /> : <Transport />}</LazyBoundary>
          <LazyBoundary>{range && <PlayerControls range={range} />}</LazyBoundary>
          <a
            className="widget-open"
            href={application}
            target="_blank"
            rel="noopener"
            title={text.open}
            onClick={openThisRun}
          >
            <span>{text.open}</span>
            <ExternalLink aria-hidden="true" />
          </a>
        </div>
        <TooltipLayer />
      </div>
      <LazyBoundary>{isPoster && <PosterButton isPaused={options.isPaused} />}</LazyBoundary>
    </>
  )
}

/** One view, or several as tabs. */
function Views({ names }: { readonly names: readonly Viewable[] }) {
  const text = embedText(usePreferences((preferences) => preferences.language))
  const [chosen, setChosen] = useState('')
  const selected = names.find((name) => name === chosen) ?? names[0] ?? 'diagram'
  const view = <View name={selected} />
  return (
    <section className="widget-view">
      {names.length > 1 ? (
        <LazyBoundary failed={view}>
          <Tabs
            label={text.panels}
            tabs={names.map((name) => ({ name, ...faceOf(name, text.architecture) }))}
            selected={selected}
            onSelect={setChosen}
          >
            {view}
          </Tabs>
        </LazyBoundary>
      ) : (
        view
      )}
    </section>
  )
}

const application = new URL('../', document.baseURI).href

/** Opens the run as it is now; as a plain link it leads to a fresh cluster. */
function openThisRun(event: MouseEvent): void {
  event.preventDefault()
  void commands
    .recording()
    .then((recording) => packRun({ recording, view: currentPageView(), name: '' }))
    .then(
      (hash) => window.open(`${application}${hash}`, '_blank', 'noopener'),
      () => window.open(application, '_blank', 'noopener'),
    )
}

function View({ name }: { readonly name: Viewable }) {
  if (name === 'diagram') return <Diagram surface={LightSurface} />
  const panel = panels.find((each) => each.name === name)
  return (
    <PanelBoundary key={name}>
      <Suspense>{panel ? <panel.Panel /> : <Architecture />}</Suspense>
    </PanelBoundary>
  )
}

function faceOf(name: Viewable, architecture: string): { readonly label: string; readonly icon: ReactNode } {
  const text = currentText()
  const panel = panels.find((each) => each.name === name)
  return panel
    ? { label: panel.label(text), icon: panel.icon }
    : { label: name === 'diagram' ? text.app.panelDiagram : architecture, icon: <ShipWheel aria-hidden="true" /> }
}
