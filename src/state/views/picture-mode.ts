// What the page does differently while it is drawn into a picture: it answers every seek at once, and counts the answers
// that are still outstanding, so that no frame of a clip mixes two moments.
import { create } from 'zustand'

type PictureMode = {
  readonly isOn: boolean
  /** Virtual ms per ms of the clip that is being recorded; 0 for a still. */
  readonly clipRate: number
}

export const usePictureMode = create<PictureMode>(() => ({ isOn: false, clipRate: 0 }))

let pendingCount = 0

/** Marks work whose result changes what is shown. Pictures wait for it. */
export async function delayPicture<T>(work: Promise<T>): Promise<T> {
  pendingCount++
  try {
    return await work
  } finally {
    pendingCount--
  }
}

export function isPictureDelayed(): boolean {
  return pendingCount > 0
}

export function enterPictureMode(clipRate: number): void {
  usePictureMode.setState({ isOn: true, clipRate })
}

export function leavePictureMode(): void {
  usePictureMode.setState({ isOn: false, clipRate: 0 })
}
