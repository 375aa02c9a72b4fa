import type { Messages } from '../i18n/text.ts'

/** A user action. Buttons, keyboard shortcuts and the command palette share this definition. */
export type Action = {
  readonly name: string
  readonly label: (text: Messages) => string
  /** Secondary text, shown below the label. */
  readonly hint?: (text: Messages) => string
  /** The keyboard shortcut, such as `Space`, `.`, `?` or `Mod K` (Ctrl or ⌘). */
  readonly keys?: string
  /** The heading under which the help and the command palette list the action. */
  readonly group: 'time' | 'view' | 'cluster' | 'examples' | 'terminal' | 'chaos' | 'panels' | 'help'
  readonly perform: () => void
}
