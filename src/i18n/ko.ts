// All Korean texts: one line a feature. Terms as on kubernetes.io/ko. The face comes in slices that a browser fetches only
// when neither the page's own face nor the reader's system has the letters.
import { editor } from './ko/editor.ts'
import '@fontsource-variable/noto-sans-kr/wght.css'
import { app } from './ko/app.ts'
import { diagram } from './ko/diagram.ts'
import { lessonFrame } from './ko/lesson-frame.ts'
import { palette } from './ko/palette.ts'
import { picture } from './ko/picture.ts'
import { recovery } from './ko/recovery.ts'
import { terminal } from './ko/terminal.ts'
import { timeline } from './ko/timeline.ts'
import { views } from './ko/views.ts'
import type { Messages } from './messages.ts'

export const ko: Messages = {
  app,
  recovery,
  terminal,
  palette,
  picture,
  editor,
  diagram,
  lessonFrame,
  timeline,
  views,
}
