import { ChevronLeft } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import { parseViewName } from '../../common/lesson/view-name.ts'
import { ActionBar } from '../../src/actions/bar/action-bar.tsx'
import { FocusedView } from '../../src/features/views/focused-view.tsx'
import { OverflowContext } from '../../src/features/views/kit/overflow.ts'
import { playerText } from '../../src/i18n/core/player.ts'
import { useText } from '../../src/i18n/text.ts'
import { closeView, homeView, useShownView } from '../../src/state/views/shown-view.ts'
import { classNames } from '../../src/ui/class-names.ts'
import { isFocusLost } from '../../src/ui/focus-if-lost.ts'
import { IconButton } from '../../src/ui/icon-button.tsx'
import type { ViewType } from '../../workers/contract/view-models/view-result.ts'
import { requestDrawingHeight } from './player.ts'

const fitFrame = (px: number): void => requestDrawingHeight(innerHeight + px)

/** Whether a figure of the view has the action bar by default. */
const hasActionBar: Readonly<Record<ViewType, boolean>> = {
  diagram: false,
  app: false,
  sequence: false,
  path: false,
  workload: true,
  service: true,
  storage: true,
  pod: true,
  node: true,
  apiserver: false,
  etcd: false,
  scheduler: true,
  apply: false,
  image: false,
  ships: false,
  charts: true,
}

type Props = { readonly name: string; readonly hasActions: boolean | undefined }

/** The author's view, or the one that was opened from it, with a way back. */
export function WidgetFocusedView({ name, hasActions }: Props): ReactNode {
  const text = useText(playerText)
  const place = useRef<HTMLDivElement>(null)
  const { name: opened, isPinned } = useShownView()
  const shown = opened === homeView ? name : opened
  const hasBar = hasActions ?? hasActionBar[parseViewName(shown)?.type ?? 'diagram']
  // The element that opened the view is gone, and with it the focus.
  useEffect(() => {
    if (isPinned && opened !== homeView && document.hasFocus() && isFocusLost())
      place.current?.focus({ preventScroll: true })
  }, [opened, isPinned])
  const goBack = (): void => {
    const target = place.current?.closest<HTMLElement>('.diagram-pane') ?? place.current
    target?.focus({ preventScroll: true })
    closeView()
  }
  return (
    <div ref={place} className={classNames('widget-focused', shown !== name && 'has-back')} tabIndex={-1}>
      {shown !== name && (
        <IconButton className="widget-back" size="small" label={text.back} icon={<ChevronLeft />} onClick={goBack} />
      )}
      <OverflowContext value={fitFrame}>
        <FocusedView key={shown} name={shown} hasNavigation={false} hasActions={hasActions !== false} />
      </OverflowContext>
      {hasBar && <ActionBar />}
    </div>
  )
}
