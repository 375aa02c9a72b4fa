// What the address and the title say beyond the run and the view.
import { create } from 'zustand'
import type { Lookup } from './history-rules.ts'
import type { Route } from './route.ts'

type LessonPlace = {
  readonly sessionId: string
  readonly route: Route
  /** The most specific comes first. */
  readonly titles: readonly string[]
}

type Place = { readonly lesson?: LessonPlace; readonly hasLeftExam: boolean; readonly lookup?: Lookup | undefined }

export const usePlace = create<Place>(() => ({
  hasLeftExam: false,
}))

export function publishLessonPlace(lesson: LessonPlace): void {
  if (JSON.stringify(lesson) !== JSON.stringify(usePlace.getState().lesson)) usePlace.setState({ lesson })
}

export function publishLookup(lookup: Lookup | undefined): void {
  if (JSON.stringify(lookup) !== JSON.stringify(usePlace.getState().lookup)) usePlace.setState({ lookup })
}

export function markExamLeft(hasLeftExam: boolean): void {
  usePlace.setState({ hasLeftExam })
}
