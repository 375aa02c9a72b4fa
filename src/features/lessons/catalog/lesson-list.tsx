import { Check } from 'lucide-react'
import { type ReactNode, useMemo } from 'react'
import type { CatalogSection, LessonCard } from '#common/lesson/catalog.ts'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import { bestAnswers, type Match } from '#src/search/search-index.ts'
import { useSearch } from '#src/search/use-search.ts'
import { navigate } from '#src/state/route/navigate.ts'
import { startLesson } from '../player/player.ts'
import { useLocalize } from '../text/localize.ts'
import { cardFinder } from './card-finder.ts'
import { showProblem } from './open-source.ts'
import { useProgress } from './progress.ts'

type Props = { readonly sections: readonly CatalogSection[]; readonly filter: string; readonly untitled: string }

const maxAnswers = 6

/** The lessons that match the text, and then the steps that answer it. */
export function SearchResults(props: Props): ReactNode {
  const text = useText(lessonText)
  const state = useSearch(props.filter)
  const matches = state.status === 'ready' ? state.search.find(props.filter, 'course') : []
  const steps = matches.filter(({ document }) => document.type === 'step')
  const { answers, related } = bestAnswers(steps, maxAnswers)
  const note = state.status === 'loading' ? text.catalog.searching : text.catalog.noMatch
  return (
    <>
      <LessonList {...props} noMatch={answers.length > 0 ? '' : note} />
      <Steps heading={text.catalog.answers} matches={answers} />
      <Steps heading={text.catalog.related} matches={related} />
    </>
  )
}

function Steps(props: { readonly heading: string; readonly matches: readonly Match[] }) {
  const text = useText(lessonText)
  if (props.matches.length === 0) return null
  return (
    <section className="catalog-section">
      <header>
        <h3>{props.heading}</h3>
      </header>
      <ol className="catalog-cards">
        {props.matches.map(({ document: { url, title, answer, source, place, stepNumber } }) => (
          <li key={url}>
            <button type="button" className="catalog-answer" onClick={() => navigate({ ...place })}>
              <strong>{title}</strong>
              <span className="catalog-card-text">{answer}</span>
              <small>{text.catalog.stepOf(source, stepNumber ?? 1)}</small>
            </button>
          </li>
        ))}
      </ol>
    </section>
  )
}

export function LessonList({ sections, filter, untitled, noMatch }: Props & { readonly noMatch?: string }): ReactNode {
  const text = useText(lessonText)
  const localize = useLocalize()
  const progress = useProgress()
  const findCards = useMemo(() => cardFinder(sections), [sections])
  const found = findCards(filter)
  const shown = sections.filter(({ lessons }) => lessons.some(({ key }) => found.has(key)))
  if (shown.length === 0) return noMatch !== '' && <p className="catalog-note">{noMatch ?? text.catalog.noMatch}</p>
  return shown.map(({ title, description, lessons }) => {
    const done = lessons.filter(({ key }) => progress[key]?.isDone).length
    return (
      <section key={lessons[0]?.key} className="catalog-section">
        <header>
          <h3>{localize(title) || untitled}</h3>
          <p>{localize(description)}</p>
          <span>{text.catalog.doneOf(done, lessons.length)}</span>
          <progress aria-hidden="true" value={done} max={lessons.length} />
        </header>
        <ol className="catalog-cards">
          {lessons.map((card, index) => found.has(card.key) && <Card key={card.key} card={card} number={index + 1} />)}
        </ol>
      </section>
    )
  })
}

function Card({ card, number }: { readonly card: LessonCard; readonly number: number }): ReactNode {
  const text = useText(lessonText)
  const localize = useLocalize()
  const progress = useProgress((all) => all[card.key])
  const state = progress?.isDone ? 'done' : progress ? 'started' : 'new'
  const facts = [
    state === 'done' && text.catalog.done,
    state === 'started' && progress && text.catalog.started(progress.solved, progress.total),
    card.minutes && text.catalog.minutes(card.minutes),
    card.domain && text.domains[card.domain],
  ]
  return (
    <li>
      <button
        type="button"
        className={`catalog-card is-${state}`}
        onClick={() => void startLesson(card.key).catch(showProblem)}
      >
        <span className="lesson-number" aria-hidden="true">
          {state === 'done' ? <Check /> : number}
        </span>
        <strong>{localize(card.title)}</strong>
        <span className="catalog-card-text">{localize(card.description)}</span>
        <small>{facts.filter(Boolean).join(' · ')}</small>
      </button>
    </li>
  )
}
