import MiniSearch from 'minisearch'

export type Section = {
  /** Its URL, relative to the manual. */
  readonly id: string
  readonly page: string
  readonly title: string
  readonly text: string
  /** Other words that readers use for its subject. */
  readonly keywords: string
}
export type Match = Section & { readonly terms: readonly string[] }
export type Search = (query: string) => Match[]

const stopWords = new Set(
  `a about an and any are as at be by can could do does for from have how i if in is it me my of on or our s should that the
  there this to use we what when where which who why will with work you your am but did doesn don get has into just need possible see so some still t
  their them they want was way would`.split(/\s+/),
)
/** From a stem in the manual to the stems that readers use for it. */
const synonyms: ReadonlyMap<string, readonly string[]> = new Map([
  ['figur', ['embed', 'widget']],
  ['class', ['classroom']],
  ['clock', ['timer']],
  ['completion', ['autocomplet']],
  ['homework', ['assignment']],
  ['vi', ['vim']],
])
/** Most readers want to use Wheelhouse, not to change it. Long reference tables contain some words of any question. */
const pageWeights: Readonly<Record<string, number>> = {
  questions: 1.15,
  authoring: 0.7,
  'lesson-list': 0.6,
  'user-guide': 1.3,
  architecture: 0.3,
  decisions: 0.2,
  'first-contribution': 0.5,
  simulate: 0.5,
}

export function createSearch(all: readonly Section[]): Search {
  const sections = new Map(all.map((section) => [section.id, section]))
  const index = new MiniSearch<Section>({
    fields: ['page', 'title', 'text', 'keywords'],
    // The default keeps symbols, so `replicas` would not find `--replicas=3`.
    tokenize: (text) => text.match(/[\p{L}\p{N}]+/gu) ?? [],
    processTerm: formsOf,
    searchOptions: {
      processTerm: (term) => formsOf(term)[0],
      // Only the last word can be unfinished.
      prefix: (_, at, terms) => at === terms.length - 1,
      fuzzy: (term) => term.length > 5 && 0.2,
      weights: { prefix: 0.5, fuzzy: 0.15 },
      // A heading that asks a question is longer than most, and no less relevant.
      bm25: { k: 1.2, b: 0.5, d: 0.5 },
      boost: { title: 2, keywords: 2 },
    },
  })
  index.addAll(all)
  return (query) => {
    const phrase = query.trim().toLowerCase()
    const exact = new Set(
      all.filter(({ title, text }) => `${title} ${text}`.toLowerCase().includes(phrase)).map(({ id }) => id),
    )
    const boostDocument = (id: string): number =>
      (exact.has(id) ? 3 : 1) * (pageWeights[id.replace(/\.html.*/, '')] ?? 1)
    return index.search(query, { boostDocument }).flatMap(({ id, terms }) => {
      const section = sections.get(id)
      return section ? { ...section, terms } : []
    })
  }
}

/** The stem, then the whole word for a query that is still being typed. A stem is a prefix, so that an excerpt can find it. */
function formsOf(term: string): string[] {
  const word = term.toLowerCase()
  const stem = word
    .replace(/(?<=.{3})(ings?|ies|(?<!e|mb)ed|es|e|y|(?<!s)s)$/, '')
    .replace(/(?<=..)([dgmnpt])\1$/, '$1')
  return stopWords.has(word) ? [] : [...new Set([stem, word, ...(synonyms.get(stem) ?? [])])]
}
