// What one part of the page asks of another that it cannot import. A request waits until its recipient, which may load lazily, takes it.

import { useEffect } from 'react'
import { create } from 'zustand'
import type { TopologyKind } from '#common/recording/topologies.ts'
import type { AddableKind } from '#workers/contract/drafts.ts'
import type { Variable } from '#workers/contract/experiment.ts'
import type { Route } from './route/route.ts'

export type CommandRequest = {
  readonly line: string
  readonly isNewTab: boolean
  /** Set if `line` is a script for the selected tab, whichever machine that is on. */
  readonly typed?: {
    readonly interrupts: boolean
    readonly isAutomatic: boolean
    readonly needsLessonMachine?: boolean
    /** Its paths are relative to the home directory. */
    readonly needsHome?: boolean
  }
}

export type EditorRequest =
  | { readonly type: 'edit'; readonly uid: string }
  | { readonly type: 'keep' }
  | { readonly type: 'set'; readonly variable: Variable; readonly value: unknown }
  | { readonly type: 'add'; readonly kind: AddableKind; readonly uid: string | undefined }

export type ViewRequest =
  | { readonly type: 'fit' }
  | { readonly type: 'zoom'; readonly factor: number }
  /** Toggles the legend. */
  | { readonly type: 'legend' }
  /** Pans the diagram to a target. `key` is its `targetKey`. */
  | { readonly type: 'reveal'; readonly key: string }

/** A command such as `minikube start` has asked for a cluster of its own kind. */
export type ClusterOffer = { readonly kind: TopologyKind; readonly command: string | undefined }

type Requests = {
  command: CommandRequest
  /** `redirected`: a letter was typed elsewhere, perhaps without the terminal in sight. */
  terminalFocus: 'chosen' | 'redirected'
  terminalTool: 'find' | 'clear' | 'transcript'
  editor: EditorRequest
  clusterOffer: ClusterOffer
  source: { readonly file: string; readonly line: number }
  browserUrl: string
  problemList: true
  /** A character or `Backspace`, typed while the palette loads. */
  paletteKey: string
  view: ViewRequest
  route: Route
  /** The view that the address names, for a lesson whose step is yet to be entered. */
  chosenView: string
  /** The slide that the address names, counted from 1. */
  slide: number
}
type Queue = { readonly [Type in keyof Requests]?: readonly Requests[Type][] | undefined }

/** The waiting requests of each type, oldest first, or undefined if there are none. */
export const useRequests = create<Queue>(() => ({}))

/** Keeps the newest `limit` requests of the type. */
export function enqueueRequest<Type extends keyof Requests>(type: Type, request: Requests[Type], limit = 1): void {
  useRequests.setState((queue) => ({ [type]: [...(queue[type] ?? []), request].slice(-limit) }))
}

export function takeRequests<Type extends keyof Requests>(type: Type): readonly Requests[Type][] {
  const waiting = useRequests.getState()[type]
  if (waiting) useRequests.setState({ [type]: undefined })
  return waiting ?? []
}

export function useRequestHandler<Type extends keyof Requests>(
  type: Type,
  handle: (request: Requests[Type]) => void,
): void {
  const waiting = useRequests((queue) => queue[type])
  useEffect(() => {
    if (waiting) for (const request of takeRequests(type)) handle(request)
  })
}
