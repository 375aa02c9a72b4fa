// Indexes the sections of the document itself, so that search needs no download and cannot be out of date.
import MiniSearch from 'minisearch'

type Section = { readonly id: string; readonly page: string; readonly title: string; text: string }
export type Match = Readonly<Section> & { readonly terms: readonly string[] }
export type Search = (query: string) => Match[]

const stopWords = new Set(
  `a about an and any are as at be by can could do does for from have how i if in is it me my of on or our s should that the
  there this to use we what when where which who why will with work you your`.split(/\s+/),
)
/** Most readers want to use Wheelhouse, not to change it. */
const pageWeights: Readonly<Record<string, number>> = {
  'user-guide': 1.3,
  architecture: 0.3,
  decisions: 0.2,
  'first-contribution': 0.5,
  simulate: 0.5,
}

export function createSearch(all: readonly Section[] = readSections()): Search {
  const sections = new Map(all.map((section) => [section.id, section]))
  const index = new MiniSearch<Section>({
    fields: ['page', 'title', 'text'],
    // The default keeps symbols, so `replicas` would not find `--replicas=3`.
    tokenize: (text) => text.match(/[\p{L}\p{N}]+/gu) ?? [],
    processTerm: formsOf,
    searchOptions: {
      processTerm: (term) => formsOf(term)[0],
      prefix: true,
      fuzzy: (term) => term.length > 5 && 0.2,
      weights: { prefix: 0.5, fuzzy: 0.15 },
      boost: { title: 2 },
    },
  })
  index.addAll(all)
  return (query) => {
    const phrase = query.trim().toLowerCase()
    const exact = new Set(
      all.filter(({ title, text }) => `${title} ${text}`.toLowerCase().includes(phrase)).map(({ id }) => id),
    )
    const boostDocument = (id: string): number => (exact.has(id) ? 3 : 1) * (pageWeights[id.replace(/\/.*/, '')] ?? 1)
    return index.search(query, { boostDocument }).flatMap(({ id, terms }) => {
      const section = sections.get(id)
      return section ? { ...section, terms } : []
    })
  }
}

/** The stem, then the whole word for a query that is still being typed. A stem is a prefix, so that an excerpt can find it. */
function formsOf(term: string): string[] {
  const word = term.toLowerCase()
  const stem = word.replace(/(?<=.{3})(ings?|ies|ed|es|e|y|(?<!s)s)$/, '')
  return stopWords.has(word) ? [] : [...new Set([stem, word])]
}

function readSections(): Section[] {
  const sections: Section[] = []
  let page = ''
  for (const block of document.querySelectorAll('article .text > *')) {
    if (block.matches('[data-page=contents] :is(h2, .table)')) continue
    const text = (block.matches('.code') ? block.firstChild : block)?.textContent?.replace(/\s+/g, ' ') ?? ''
    const current = sections.at(-1)
    if (block.matches('h1')) page = text
    if (block.id) sections.push({ id: block.id, page, title: text, text: '' })
    else if (current) current.text += `${text} `
  }
  return sections
}
