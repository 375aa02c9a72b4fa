// All English texts: one line a feature.
import { app } from './en/app.ts'
import { chaos } from './en/chaos.ts'
import { diagram } from './en/diagram.ts'
import { editor } from './en/editor.ts'
import { inspector } from './en/inspector.ts'
import { lessonFrame } from './en/lesson-frame.ts'
import { machine } from './en/machine.ts'
import { objects } from './en/objects.ts'
import { palette } from './en/palette.ts'
import { picture } from './en/picture.ts'
import { preferences } from './en/preferences.ts'
import { recovery } from './en/recovery.ts'
import { terminal } from './en/terminal.ts'
import { timeline } from './en/timeline.ts'
import { views } from './en/views.ts'

export const en = {
  app,
  chaos,
  diagram,
  editor,
  inspector,
  lessonFrame,
  machine,
  objects,
  palette,
  picture,
  preferences,
  recovery,
  terminal,
  timeline,
  views,
}
