import { Play } from 'lucide-react'
import type { ReactNode } from 'react'
import { useLesson } from '../../../state/lessons/lesson.ts'
import { useLessonFile } from '../../../state/lessons/lesson-file.ts'
import { useIsPhone } from '../../../state/use-is-phone.ts'

/** The editor's button in each language, as a lesson's text names it in bold. */
export const applyLabels: readonly string[] = ['Apply', '적용']

/** On a phone the editor is in another tab, so the name of its button is the button. */
export function ApplyAction({ label }: { readonly label: string }): ReactNode {
  const hasFile = useLesson(({ fileName }) => fileName !== '')
  if (!useIsPhone() || !hasFile) return <strong>{label}</strong>
  return (
    <button type="button" className="markdown-apply" onClick={() => void useLessonFile.getState().apply()}>
      <Play aria-hidden="true" />
      {label}
    </button>
  )
}
