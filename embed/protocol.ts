// What a page and the widget in its iframe say to each other. The widget says hello to its parent; the parent answers
// with one end of a MessageChannel, and everything else goes over that: nobody else can listen or speak.

/** Goes up with every change that an older partner would not understand. */
export const protocolVersion = 1

/** From the widget to its parent, again until it is answered. It tells nothing but that it is there. */
export type Hello = { readonly type: 'wheelhouse:hello'; readonly version: number }
/** From the parent to the widget, with a port. */
export type Welcome = { readonly type: 'wheelhouse:welcome'; readonly version: number }

export const verbs = [
  'load',
  'apply',
  'exec',
  'play',
  'replay',
  'pause',
  'step',
  'seek',
  'speed',
  'state',
  'export',
  'theme',
] as const
export type Verb = (typeof verbs)[number]

/** From the parent. Answered by a Reply of the same id. */
export type Call = { readonly id: number; readonly verb: Verb; readonly args: readonly unknown[] }
export type Reply =
  | { readonly id: number; readonly ok: true; readonly value: unknown }
  | { readonly id: number; readonly ok: false; readonly error: string }

/** From the widget, unasked. */
export type Happening =
  /** The cluster is up and answers. */
  | { readonly event: 'ready'; readonly detail: PlayerState }
  /** Something that a person caused: a line of the trace. */
  | {
      readonly event: 'event'
      readonly detail: { readonly atMs: number; readonly source: string; readonly text: string }
    }
  /** Time was stepped, or came to a stand. */
  | { readonly event: 'step'; readonly detail: PlayerState }
  /** A manifest, command or attribute of the author's failed. The widget shows the same message. */
  | { readonly event: 'error'; readonly detail: { readonly message: string } }
  /** The height in px that suits the frame's width. */
  | { readonly event: 'height'; readonly detail: { readonly height: number } }
  /** A key was pressed that the widget has no use for. */
  | { readonly event: 'key'; readonly detail: UnusedKey }

export type UnusedKey = Pick<
  KeyboardEvent,
  'key' | 'code' | 'keyCode' | 'shiftKey' | 'ctrlKey' | 'altKey' | 'metaKey' | 'repeat'
>

export type ClusterElement = HTMLElement & { call(verb: Verb, ...args: readonly unknown[]): Promise<unknown> }

/** The tag of host/main.ts, on which that script leaves its function for the element. */
export type HostScript = HTMLScriptElement & {
  /** Gives a frame its content, before the element appends it. */
  openFrame?: (element: ClusterElement, frame: HTMLIFrameElement, url: URL) => Promise<void>
}

export type PlayerState = {
  readonly version: number
  /** Virtual ms since the machines were switched on. */
  readonly nowMs: number
  readonly playing: boolean
  readonly speed: number | 'story'
  readonly seed: number
  readonly booted: boolean
  /** Pods by the word of their STATUS column. */
  readonly pods: Readonly<Record<string, number>>
}
