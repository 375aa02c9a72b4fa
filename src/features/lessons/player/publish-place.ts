// Tells the route which lesson, step and slide are shown.
import { stepInLink } from '#common/lesson/step-number.ts'
import { lessonFrameText } from '#src/i18n/core/lesson-frame.ts'
import { talkText } from '#src/i18n/lessons/talk.ts'
import { textOf } from '#src/i18n/text.ts'
import { usePreferences } from '#src/state/preferences.ts'
import { publishLessonPlace } from '#src/state/route/place.ts'
import { useSession } from '#src/state/storage/session.ts'
import { isImported, sourceUrl } from '../sources/library.ts'
import { useTalk } from '../talk/talk-store.ts'
import { localize } from '../text/localize.ts'
import { usePlayer } from './player-store.ts'

export function keepPlacePublished(): void {
  for (const store of [usePlayer, useTalk, usePreferences]) store.subscribe(publish)
}

function publish(): void {
  const { sessionId, lesson, attempt, isOutdated } = usePlayer.getState()
  if (!attempt || sessionId !== useSession.getState().id) return
  // A task's key and title would give it away.
  if (attempt.exam) {
    const titles = [textOf(lessonFrameText).exam]
    return publishLessonPlace({ sessionId, route: { isExam: true }, titles })
  }
  if (!lesson && !isOutdated) return
  const { key, isTalk } = attempt
  const { slides, index } = useTalk.getState()
  const slide = isTalk ? slides[index] : undefined
  // Until its slides are known, a talk keeps the address that asked for one.
  if (isTalk && lesson && !slide) return
  const page = slide?.page ?? attempt.page
  const hasSteps = lesson !== undefined && lesson.pages.length > 1
  const source = isImported(key) ? sourceUrl(key) : key
  const titles = [hasSteps && lesson.pages[page]?.title, lesson?.title].flatMap((one) => (one ? localize(one) : []))
  publishLessonPlace({
    sessionId,
    // A lesson from the user's disk has no address, unless the fragment holds it.
    route:
      source === undefined && location.hash === ''
        ? {}
        : { lesson: source, isTalk, step: hasSteps ? stepInLink(lesson, page) : undefined, slide: slide && index + 1 },
    titles: [...new Set(titles), ...(isTalk ? [textOf(talkText).stage] : [])],
  })
}
