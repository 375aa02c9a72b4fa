import { ExternalLink, GraduationCap, Search } from 'lucide-react'
import { lazy, type ReactNode } from 'react'
import { Transport } from '../../features/timeline/transport.tsx'
import { commonText } from '../../i18n/core/common.ts'
import { lessonFrameText } from '../../i18n/core/lesson-frame.ts'
import { useText } from '../../i18n/text.ts'
import { useCan, usePageLayout } from '../../state/mode/use-can.ts'
import type { DialogName } from '../../state/panel-names.ts'
import { readLocal } from '../../state/storage/local-json.ts'
import { useStudent } from '../../state/student.ts'
import { openOverlay, useWorkspace } from '../../state/workspace.ts'
import { Button, type ButtonProps } from '../../ui/button.tsx'
import { IconButton } from '../../ui/icon-button.tsx'
import { LazyBoundary } from '../../ui/lazy-boundary.tsx'
import { HeaderMenus } from './header-menus.tsx'
import { Logo } from './logo.tsx'

const UndoButtons = lazy(async () => ({
  default: (await import('../../features/timeline/undo-buttons.tsx')).UndoButtons,
}))

const StudentButton = lazy(async () => ({
  default: (await import('../../features/lessons/student/student-button.tsx')).StudentButton,
}))

/** `isSettled`: the first load is over. */
type Props = { readonly isNarrow: boolean; readonly isSettled: boolean; readonly timeline: ReactNode }

/** The name, Undo and Redo, the time controls with their `timeline`, search and the menus. */
export function Header({ isNarrow, isSettled, timeline }: Props): ReactNode {
  const canUndo = useCan('undo')
  const canControlTime = useCan('controlTime')
  const text = useText(commonText)
  const lessons = useText(lessonFrameText).catalog
  const hasInstructions = usePageLayout('instructions') !== undefined
  const hasCatalog = useCan('openCatalog')
  const canLeave = useCan('manageSessions')
  const canAsk = useCan('pressShortcuts') && canLeave
  const isNamed = useStudent(({ name }) => name !== '')
  const isStudent = isNamed || (hasInstructions && readLocal('wheelhouse.assignments') !== undefined)
  const student = <LazyBoundary>{isStudent && <StudentButton />}</LazyBoundary>
  return (
    <header className="header">
      <div className="header-brand">
        <Logo />
        <h1>{text.title}</h1>
        <p>{text.tagline}</p>
      </div>
      {canUndo && (
        <div className="header-undo">
          <LazyBoundary>{isSettled && <UndoButtons />}</LazyBoundary>
        </div>
      )}
      {canControlTime && <Transport>{!(isNarrow && hasInstructions) && timeline}</Transport>}
      {isNarrow && student}
      <div className="header-tools">
        {!isNarrow && student}
        {!hasCatalog ? (
          <NewTabButton />
        ) : (
          !isNarrow && (
            <OverlayButton opens="lessons" className="header-lessons" icon={<GraduationCap />}>
              {lessons}
            </OverlayButton>
          )
        )}
        {canAsk && (
          <OverlayButton opens="palette" className="header-ask" variant="quiet" icon={<Search />}>
            <span className={isNarrow ? 'sr-only' : undefined}>{text.actionSearch}</span>
          </OverlayButton>
        )}
        <HeaderMenus isNarrow={isNarrow} />
      </div>
    </header>
  )
}

/** It stays pressed while its dialog loads. */
function OverlayButton({ opens, ...props }: ButtonProps & { readonly opens: DialogName }): ReactNode {
  const isOpen = useWorkspace(({ overlay }) => overlay === opens)
  return <Button {...props} data-pressed={isOpen || undefined} onClick={() => openOverlay(opens)} />
}

function NewTabButton() {
  const url = new URL(location.href)
  url.searchParams.delete('embed')
  const open = (): void => void window.open(url, '_blank', 'noopener')
  return <IconButton label={useText(lessonFrameText).openInTab} icon={<ExternalLink />} onClick={open} />
}
