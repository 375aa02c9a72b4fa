import type { LessonPage, Pane } from '../workers/contract/lesson.ts'

const longOutput = /\bkubectl (describe|events|explain)\b|-o ?yaml\s*$|\bjournalctl\b/m

/** By default the editor if the learner must edit the file, the terminal if there is long output to read, and else the view. */
export function mainPane({ pane, file, commands = '', view }: LessonPage): Pane {
  if (pane) return pane
  if (file?.solution !== undefined) return 'editor'
  // The full diagram cannot give up any height.
  return view && view !== 'diagram' && longOutput.test(commands) ? 'terminal' : 'view'
}
