// A direct action is plain data about one thing on screen. Wherever there is a command for it, the action is that command, so that
// the user sees it first and the run records it like a typed one.
import type { Fault } from '../../workers/contract/fault.ts'

export type Effect =
  /** With `printsResult`, its output is what the user asked for. */
  | { readonly line: string; readonly printsResult?: true }
  /** The Browser panel opens `opensUrl` once the command has succeeded. */
  | { readonly line: string; readonly opensUrl: string }
  /** An interactive command, which gets a terminal tab of its own. The Browser panel opens a port-forward's `forwardedUrl`. */
  | { readonly line: string; readonly opensTab: true; readonly forwardedUrl?: (address: string) => string }
  /** What has no command. It is recorded too. */
  | { readonly fault: Fault }
  /** Opens a part of the page, and leaves the cluster as it is. */
  | { readonly open: () => void }

/** A value that the command needs. `lineOf` must quote it. */
export type Prompt = {
  readonly label: string
  readonly initial: string
  /** Another value, in a field of its own. */
  readonly second?: { readonly label: string; readonly initial: string }
  readonly lineOf: (value: string, second?: string) => string
  /** For a number that no command sets. `lineOf` is then empty. */
  readonly numeric?: { readonly min: number; readonly max: number; readonly faultOf: (value: number) => Fault }
  /** Ready-made values, in a menu. */
  readonly choices?: {
    readonly label: string
    readonly items: readonly { readonly label: string; readonly value: string }[]
  }
}

export type DirectAction = {
  /** Unique for its target. An action and its opposite share one, so that their button keeps the focus. */
  readonly name: string
  readonly label: string
  /** The label of its opposite, if their widths differ much. The button has room for both. */
  readonly oppositeLabel?: string
  /** Stands for the label on a button. */
  readonly symbol?: string
  /** Shown beside the object. The others are only in its menu. */
  readonly isMain?: boolean
  readonly isDanger?: true
  /** The state of an action that toggles under one label. */
  readonly isOn?: boolean
  readonly isDisabled?: boolean
  /** Shown after it has run. */
  readonly note?: string
  /** Shown above its error. */
  readonly failureNote?: string
  /** What was entered at its prompt. */
  readonly value?: string
  /** The replica count that it asks for. */
  readonly replicas?: number
} & (Effect | { readonly prompt: Prompt })

/** In the table, an action that does not apply is false or undefined. */
export type ActionRows = readonly (DirectAction | false | undefined)[]

/** '' if it has no command. */
export function lineOf(action: DirectAction): string {
  return 'line' in action ? action.line : 'prompt' in action ? action.prompt.lineOf(action.prompt.initial) : ''
}
