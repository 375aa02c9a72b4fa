// What the presenter window shows of the talk.
import type { Lesson, Localized } from '../../../../workers/contract/lesson.ts'
import { talkText } from '../../../i18n/bundled/talk.ts'
import type { TalkOutline } from '../../../state/lessons/talk.ts'
import type { Player } from '../player/player-store.ts'
import type { Talk } from './talk-store.ts'

export function outlineOf(lesson: Lesson, talk: Talk, player: Pick<Player, 'attempt' | 'error'>): TalkOutline {
  const { slides, index, language } = talk
  const text = talkText[language]
  const localize = (one: Localized | undefined): string => one?.[language] || one?.en || ''
  const [slide, next] = [slides[index], slides[index + 1]]
  const page = lesson.pages[slide?.page ?? 0]
  const quiz = slide?.quiz ?? page?.prediction
  return {
    heading: localize(page?.title ?? lesson.title),
    number: index + 1,
    count: slides.length,
    shown: slide?.text ?? '',
    next: next ? `**${text.types[next.type]}** · ${next.text.replace(/^- /, '')}` : text.lastSlide,
    status: statusOf(lesson, talk, player),
    pageText: localize(page?.text),
    notes: localize(page?.notes),
    choices: (quiz?.choices ?? []).map((choice, at) => ({
      text: localize(choice),
      reply: localize(quiz?.replies[at]),
      isAnswer: quiz?.answers.includes(at) ?? false,
    })),
    explanation: [quiz?.explanation, page?.explanation].map(localize).filter(Boolean).join('\n\n'),
  }
}

/** Whether a page's solution has run to its end without passing the check. */
export function isUnmet(lesson: Lesson, { runs }: Talk, page: number, { attempt }: Pick<Player, 'attempt'>): boolean {
  return lesson.pages[page]?.verify !== undefined && runs[page]?.toMs !== undefined && !attempt?.passed.includes(page)
}

function statusOf(lesson: Lesson, talk: Talk, player: Pick<Player, 'attempt' | 'error'>): string {
  const { cover, isDetour, status, slides, index, language } = talk
  const text = talkText[language]
  const page = slides[index]?.page ?? 0
  if (cover) return cover === 'blank' ? text.blank : text.qr.shown
  if (player.error) return player.error
  if (isDetour) return text.detour
  if (status !== 'ready' && status !== 'preparing') return text.status[status]
  if (isUnmet(lesson, talk, page, player)) return text.notPassed
  return (player.attempt?.entries[page]?.result?.problems ?? []).map(({ message }) => message).join(' ')
}
