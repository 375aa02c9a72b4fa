// The palette's entries from the search index.
import { paletteText } from '../../i18n/panels/palette.ts'
import { textOf } from '../../i18n/text.ts'
import type { SearchDocument } from '../../search/document.ts'
import { bestAnswers, type Match } from '../../search/search-index.ts'
import type { SearchState } from '../../search/use-search.ts'
import { navigate } from '../../state/route/navigate.ts'
import { openOverlay } from '../../state/workspace.ts'
import type { Entry, EntryGroup } from './entry.ts'

const maxAnswers = 5

/** The answers, and then the weak matches. */
export function answerGroups(query: string, state: SearchState): EntryGroup[] {
  if (state.status !== 'ready') return []
  const text = textOf(paletteText)
  const { answers, related } = bestAnswers(state.search.find(query, 'course'), maxAnswers)
  const entryOf = ({ document }: Match): Entry => ({
    id: document.url,
    label: document.title,
    hint: '',
    result: {
      answer: document.answer,
      place: placeName(document),
      language: document.language ?? state.language,
    },
    perform: () => open(document),
  })
  return [
    { name: 'answers', heading: text.groupAnswers, entries: answers.map(entryOf) },
    {
      name: 'related',
      heading: answers.length > 0 ? text.groupRelated : text.groupOnlyRelated,
      entries: related.map(entryOf),
    },
  ].filter(({ entries }) => entries.length > 0)
}

function placeName({ type, source, place, stepNumber }: SearchDocument): string {
  const text = textOf(paletteText)
  if (place) return stepNumber ? text.lessonStep(source, stepNumber) : text.lessonIn(source)
  if (type === 'figure') return source
  return type === 'term' ? text.actionGlossary : `${text.actionManual}: ${source}`
}

function open({ type, url, place }: SearchDocument): void {
  if (place) navigate(place)
  else if (type === 'term') openOverlay('glossary')
  else window.open(url, '_blank', 'noopener')
}
