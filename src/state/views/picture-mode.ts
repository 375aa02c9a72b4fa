// The page's mode while an image or a clip is exported. It handles every seek immediately and tracks pending queries, so that no
// frame of a clip mixes two points in time.
import { create } from 'zustand'
import type { Cue } from '../time/cues.ts'

/** What a picture shows below the view. */
export type PictureScript = {
  readonly hasCaptions: boolean
  readonly hasConsole: boolean
  readonly cues: readonly Cue[]
  /** The story of an earlier action gets no captions. */
  readonly sinceMs: number
}

type PictureMode = {
  readonly isOn: boolean
  /** Virtual ms per ms of the clip that is being recorded; 0 for a still. */
  readonly clipRate: number
  readonly script?: PictureScript | undefined
}

export const usePictureMode = create<PictureMode>(() => ({ isOn: false, clipRate: 0 }))

const pending = new Set<Promise<unknown>>()

/** Marks work whose result changes what is shown. Pictures wait for it. */
export async function delayPicture<T>(work: Promise<T>): Promise<T> {
  pending.add(work)
  try {
    return await work
  } finally {
    pending.delete(work)
  }
}

export function isPictureDelayed(): boolean {
  return pending.size > 0
}

/** Resolves when no work delays the picture. */
export async function whenPictureReady(): Promise<void> {
  while (pending.size > 0) await Promise.allSettled(pending)
}

export function enterPictureMode(clipRate: number, script?: PictureScript): void {
  usePictureMode.setState({ isOn: true, clipRate, script })
}

export function leavePictureMode(): void {
  usePictureMode.setState({ isOn: false, clipRate: 0, script: undefined })
}
