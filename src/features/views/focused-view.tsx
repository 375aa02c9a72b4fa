// The frame of every focused view: a header with the way back, the picture, and its chart.

import { ChevronLeft } from 'lucide-react'
import { lazy, type MouseEvent, type ReactNode, Suspense, use, useEffect, useLayoutEffect, useRef } from 'react'
import { nearestView } from '#common/lesson/nearest-view.ts'
import { parseViewName, viewSyntax } from '#common/lesson/view-name.ts'
import type { ViewName } from '#workers/contract/view-models/view-result.ts'
import { commonText } from '../../i18n/core/common.ts'
import { viewsText } from '../../i18n/core/views.ts'
import { kitText } from '../../i18n/explain/views/kit.ts'
import { useText } from '../../i18n/text.ts'
import { LessonLink } from '../../search/lesson-link.tsx'
import { useCan } from '../../state/mode/use-can.ts'
import { useBranches } from '../../state/time/branches.ts'
import { useLabelSize } from '../../state/views/label-size.ts'
import { select, targetOf } from '../../state/views/selection.ts'
import { homeView, openView, useShownView } from '../../state/views/shown-view.ts'
import { viewLabel } from '../../state/views/view-label.ts'
import { Button } from '../../ui/button.tsx'
import { isFocusLost } from '../../ui/focus-if-lost.ts'
import { catalog, type FocusedType } from './catalog.ts'
import { CompareMenu } from './compare/compare-menu.tsx'
import { CommandContext, runViewCommand } from './kit/command.tsx'
import { NavigationContext } from './kit/navigation.ts'
import { useSize } from './kit/use-size.ts'
import type { ViewDefinition } from './kit/view-definition.ts'
import { ViewScaleContext, viewScale } from './kit/view-scale.ts'
import { ProblemsButton } from './problems-button.tsx'
import { SendTrafficButton } from './traffic/send-traffic-button.tsx'
import { useBarSubject } from './use-bar-subject.ts'
import { useViewResult } from './use-view-result.ts'
import { useVisibleProblems } from './use-visible-problems.ts'
import { ViewPicture } from './view-picture.tsx'
import './kit/kit.css'
import './focused-view.css'

const Comparison = lazy(async () => ({ default: (await import('./compare/comparison.tsx')).Comparison }))

const definitions = new Map<FocusedType, Promise<ViewDefinition<FocusedType>>>()

type FocusedViewProps = {
  readonly name: string
  /** False in the widget, which has no other view to go to. */
  readonly hasNavigation?: boolean
  /** False in a figure whose author has turned them off. */
  readonly hasActions?: boolean
}

type MissingProps = {
  /** Called when the view has nothing to draw, because its subject does not exist. */
  readonly onMissing?: (() => void) | undefined
}

export function FocusedView({
  name,
  hasNavigation = true,
  hasActions = true,
  onMissing,
}: FocusedViewProps & MissingProps): ReactNode {
  const pane = useRef<HTMLDivElement>(null)
  const size = useSize(pane)
  const isComparing = useShownView(({ comparedBranch }) => comparedBranch !== '')
  const hidesRules = !useCan('seeRules')
  const view = parseViewName(name)
  const labelSize = useLabelSize()
  const scale = size ? viewScale(size, labelSize, isComparing) : 1
  // The element that opened this view is gone, and with it the focus.
  useEffect(() => {
    const isLost = isFocusLost() || document.activeElement?.matches('.diagram-pane')
    if (hasNavigation && isLost) (pane.current?.querySelector('h2') ?? pane.current)?.focus({ preventScroll: true })
  }, [hasNavigation])
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/useKeyWithClickEvents: the keyboard has Escape and the palette.
    <div
      ref={pane}
      onClick={selectUnderPointer}
      className="view-pane"
      data-view={name}
      data-predicting={hidesRules || undefined}
      tabIndex={-1}
    >
      {size && (
        <div className="view" style={{ width: size.width / scale, height: size.height / scale, scale }}>
          {view && view.type !== 'diagram' ? (
            <Suspense>
              <ViewScaleContext value={scale}>
                <NavigationContext value={hasNavigation}>
                  <KnownView
                    onMissing={onMissing}
                    hasActions={hasActions}
                    name={name}
                    view={{ ...view, type: view.type }}
                    hasNavigation={hasNavigation}
                  />
                </NavigationContext>
              </ViewScaleContext>
            </Suspense>
          ) : (
            <UnknownView name={name} hasNavigation={hasNavigation} />
          )}
        </div>
      )}
    </div>
  )
}

/** Selects what is too small to be a button. A click on the background returns the bar to the view's subject. */
function selectUnderPointer({ target }: MouseEvent): void {
  if (!(target instanceof Element) || !target.closest('.view-stage')) return
  if (target.closest('button, a, input, label, select, summary, dialog, .ui-menu')) return
  const key = target.closest('[data-target]')?.getAttribute('data-target')
  select(key ? targetOf(key) : undefined)
}

function KnownView(
  props: Required<FocusedViewProps> & MissingProps & { readonly view: ViewName & { readonly type: FocusedType } },
) {
  const { name, view, hasNavigation, onMissing } = props
  const labels = useText(viewsText)
  const loading = definitions.get(view.type) ?? (catalog[view.type]() as Promise<ViewDefinition<FocusedType>>)
  definitions.set(view.type, loading)
  const definition = use(loading)
  const { comparedBranch } = useShownView()
  const partedAtMs = useBranches(({ others }) => others.find((other) => other.name === comparedBranch)?.partedAtMs)
  const result = useViewResult(view, partedAtMs)
  const problems = useVisibleProblems(result)
  const canAct = useCan('act') && props.hasActions
  const hasSwitch = useCan('switchPictures')
  const common = useText(commonText)
  const { Summary } = definition
  const { content, traffic, atMs = 0 } = result ?? {}
  useBarSubject(definition, content)
  const isMissing = result !== undefined && !content && !definition.Placeholder && comparedBranch === ''
  useLayoutEffect(() => {
    if (isMissing) onMissing?.()
  }, [isMissing, onMissing])
  const running = traffic?.perSecond ? traffic.target : undefined
  const idleTargets = content?.trafficTargets?.filter((target) => target !== running) ?? []
  const label = viewLabel(name, labels)
  const picture = { definition, label: viewLabel(name.replace(/^scheduler:/, 'pod:'), labels) }
  return (
    <CommandContext value={canAct ? runViewCommand : undefined}>
      <div className="view-header">
        {hasNavigation && !(hasSwitch && view.type === 'app') && <Breadcrumb />}
        <h2 ref={takePaneFocus} tabIndex={-1} title={label} aria-label={label}>
          <ViewLabel label={label} />
        </h2>
        <div className="view-actions">
          {content && Summary && (
            <Summary model={content.model as never} atMs={atMs} traffic={traffic} problems={problems} />
          )}
          {hasNavigation && view.type !== 'app' && <ProblemsButton count={problems?.length ?? 0} />}
          {view.type === 'app' && canAct && <SendTrafficButton targets={idleTargets} />}
          {hasNavigation && <LessonLink subject="view" name={view.type} iconFor={label} />}
          {hasNavigation && <CompareMenu hasAction={Boolean(result?.lastAction)} />}
        </div>
      </div>
      {result && comparedBranch !== '' ? (
        <Comparison key={comparedBranch} branch={comparedBranch} view={view} result={result} {...picture} />
      ) : (
        result && <ViewPicture result={result} {...picture} />
      )}
      {!result && <p className="view-loading">{common.loading}</p>}
    </CommandContext>
  )
}

/** The pane was empty when it got the focus, so a screen reader had no place to read on from. */
function takePaneFocus(heading: HTMLElement | null): void {
  if (heading?.closest('.view-pane') === document.activeElement) heading?.focus({ preventScroll: true })
}

/** Calls `onFound` when the view has something to draw. */
export function AwaitSubject({ name, onFound }: { readonly name: string; readonly onFound: () => void }): null {
  const result = useViewResult(parseViewName(name) ?? { type: 'diagram', subject: '' })
  const isFound = useShownView(({ comparedBranch }) => comparedBranch !== '') || Boolean(result?.content)
  useEffect(() => {
    if (isFound) onFound()
  }, [isFound, onFound])
  return null
}

function Breadcrumb() {
  const text = useText(kitText)
  const labels = useText(viewsText)
  const trail = useShownView((shown) => shown.trail)
  return (
    <nav className="view-breadcrumb" aria-label={text.breadcrumb}>
      {[homeView, ...trail.slice(-1)].map((name) => (
        <Button
          key={name}
          size="small"
          variant="quiet"
          icon={<ChevronLeft />}
          aria-label={viewLabel(name, labels)}
          onClick={() => openView(name)}
        >
          <ViewLabel label={viewLabel(name, labels)} />
        </Button>
      ))}
    </nav>
  )
}

/** Where room is short, the kind and the namespace are cut before the name. */
function ViewLabel({ label }: { readonly label: string }) {
  const nameStart = Math.max(label.lastIndexOf('/'), label.lastIndexOf(' ')) + 1
  return (
    <span className="view-label">
      <span>{label.slice(0, nameStart)}</span>
      <span translate="no">{label.slice(nameStart)}</span>
    </span>
  )
}

function UnknownView({ name, hasNavigation }: FocusedViewProps) {
  const text = useText(kitText)
  const labels = useText(viewsText)
  const nearest = nearestView(name) ?? homeView
  return (
    <>
      <div className="view-header">{hasNavigation && <Breadcrumb />}</div>
      <div className="view-empty" role="alert">
        <strong>{text.unknown(name)}</strong>
        <span>
          {text.known} <code>{viewSyntax.join(', ')}</code>
        </span>
        {hasNavigation && (
          <Button variant="primary" onClick={() => openView(nearest, false)}>
            {labels.openType(viewLabel(nearest, labels))}
          </Button>
        )}
      </div>
    </>
  )
}
