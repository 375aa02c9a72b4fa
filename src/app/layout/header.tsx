import { ExternalLink, GraduationCap } from 'lucide-react'
import type { ReactNode } from 'react'
import { Transport } from '../../features/timeline/transport.tsx'
import { useText } from '../../i18n/text.ts'
import { isEmbedded, useLesson } from '../../state/lessons/lesson.ts'
import { openOverlay } from '../../state/workspace.ts'
import { Button } from '../../ui/button.tsx'
import { IconButton } from '../../ui/icon-button.tsx'
import { HeaderMenus } from './header-menus.tsx'
import { Logo } from './logo.tsx'

/** The name, the time controls with their `timeline`, and the menus. */
export function Header({ isPhone, timeline }: { readonly isPhone: boolean; readonly timeline: ReactNode }): ReactNode {
  const text = useText('app')
  const lessons = useText('lessonFrame').catalog
  const mode = useLesson((lesson) => lesson.mode)
  // A lesson on a phone has no room for a second row, which would hold the timeline.
  const isOneRow = isPhone && mode !== 'none'
  return (
    <header className={isOneRow ? 'header is-one-row' : 'header'}>
      <div className="header-brand">
        <Logo />
        <h1>{text.title}</h1>
        <p>{text.tagline}</p>
      </div>
      {mode !== 'exam' && <Transport>{!isOneRow && timeline}</Transport>}
      <div className="header-tools">
        {isEmbedded() ? (
          <NewTabButton />
        ) : (
          !isOneRow && (
            <Button className="header-lessons" icon={<GraduationCap />} onClick={() => openOverlay('lessons')}>
              {lessons}
            </Button>
          )
        )}
        <HeaderMenus isPhone={isPhone} />
      </div>
    </header>
  )
}

function NewTabButton() {
  const url = new URL(location.href)
  url.searchParams.delete('embed')
  const open = (): void => void window.open(url, '_blank', 'noopener')
  return <IconButton label={useText('lessonFrame').openInTab} icon={<ExternalLink />} onClick={open} />
}
