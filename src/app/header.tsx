import { ExternalLink, GraduationCap, Languages, Moon, Settings, Sun } from 'lucide-react'
import { Transport } from '../features/timeline/transport.tsx'
import { useText } from '../i18n/text.ts'
import { isEmbedded, useLesson } from '../state/lesson.ts'
import { setPreference, useTheme } from '../state/preferences.ts'
import { openOverlay } from '../state/workspace.ts'
import { Button } from '../ui/button.tsx'
import { IconButton } from '../ui/icon-button.tsx'
import { actions } from './actions.ts'
import { HeaderTools } from './header-tools.tsx'
import { Logo } from './logo.tsx'

/** Name, time controls, and what concerns the whole page. */
export function Header({ isPhone }: { readonly isPhone: boolean }) {
  const text = useText('app')
  const isExam = useLesson(({ mode }) => mode === 'exam')
  return (
    <header className="header">
      <div className="header-brand">
        <Logo />
        <h1 className={isPhone ? 'sr-only' : undefined}>{text.title}</h1>
        {!isPhone && <p>{text.tagline}</p>}
      </div>
      {!isPhone && (isExam ? <span /> : <Transport />)}
      <div className="header-tools">
        {isEmbedded() ? <NewTabButton /> : <LessonsButton isPhone={isPhone} />}
        {!isExam && !isEmbedded() && <HeaderTools isPhone={isPhone} />}
        <ThemeButton />
        <LanguageButton />
        <SettingsButton />
      </div>
      {isPhone && !isExam && <Transport isCompact />}
    </header>
  )
}

function LessonsButton({ isPhone }: { readonly isPhone: boolean }) {
  const label = useText('lessonFrame').catalog
  const open = (): void => openOverlay('lessons')
  if (isPhone) return <IconButton label={label} icon={<GraduationCap />} onClick={open} />
  return (
    <Button className="header-lessons" icon={<GraduationCap />} onClick={open}>
      <span>{label}</span>
    </Button>
  )
}

function NewTabButton() {
  const url = new URL(location.href)
  url.searchParams.delete('embed')
  const open = (): void => void window.open(url, '_blank', 'noopener')
  return <IconButton label={useText('lessonFrame').openInTab} icon={<ExternalLink />} onClick={open} />
}

function ThemeButton() {
  const text = useText('app')
  const theme = useTheme()
  return (
    <IconButton
      label={text.actionTheme}
      icon={theme === 'dark' ? <Sun /> : <Moon />}
      onClick={() => setPreference({ theme: theme === 'dark' ? 'light' : 'dark' })}
    />
  )
}

function LanguageButton() {
  const text = useText('app')
  return <IconButton label={text.actionLanguage} icon={<Languages />} onClick={() => perform('language')} />
}

function SettingsButton() {
  const text = useText('app')
  return <IconButton label={text.settings} icon={<Settings />} onClick={() => perform('preferences')} />
}

function perform(name: string): void {
  actions.find((action) => action.name === name)?.perform()
}
