// The names of panels and dialogs. Layouts, sessions and links store a panel's name, so it must not change.
// A stored name that is not listed, such as `steps` of release 0.7.0, leaves the default panel open.

const panelNames = [
  'editor',
  'inspector',
  'objects',
  'chaos',
  'lesson',
  'terminal',
  'trace',
  'why',
  'browser',
  'file',
] as const

export type PanelName = (typeof panelNames)[number]
export type PhoneTab = PanelName | 'diagram'

export type DialogName =
  | 'palette'
  | 'help'
  | 'glossary'
  | 'share'
  | 'picture'
  | 'sessions'
  | 'student'
  | 'builder'
  | 'new-cluster'
  | 'lessons'
  | 'lesson-author'
  | 'import'
  | 'offline'
  | 'compare'
  | 'experiment'
  | 'failures'
  | 'preferences'

export function isPanelName(value: unknown): value is PanelName {
  return panelNames.some((name) => name === value)
}
