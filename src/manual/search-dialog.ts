import { loadSearch } from '../search/load-search.ts'
import type { Match, Search } from '../search/search-index.ts'

const maxResults = 20
const excerptLength = 170

export function enableSearch(hasSingleKeys: boolean): void {
  const dialog = document.querySelector('dialog')
  const [input, status, list] = [
    dialog?.querySelector('input'),
    dialog?.querySelector('p'),
    dialog?.querySelector('ul'),
  ]
  if (!dialog || !input || !status || !list) throw new Error('the manual has no search dialog')
  let search: Search | undefined
  const showResults = (): void => {
    if (!search) return
    const matches = search.find(input.value, 'manual').filter(isListed)
    status.textContent = input.value.trim() && summaryOf(matches.length)
    list.replaceChildren(...matches.slice(0, maxResults).map((match) => resultOf(match, input.value)))
    list.scrollTop = 0
  }
  const load = async (): Promise<void> => {
    status.textContent = 'Loading…'
    try {
      search = await loadSearch('en', '../')
      showResults()
    } catch {
      status.textContent = 'Search could not be loaded. Check your connection and open it again.'
    }
  }
  const open = (): void => {
    dialog.showModal()
    input.select()
    if (!search) void load()
  }
  document.querySelector('.search')?.addEventListener('click', open)
  addEventListener('keydown', (event) => {
    const isShortcut = (hasSingleKeys && event.key === '/') || (event.key === 'k' && (event.ctrlKey || event.metaKey))
    if (dialog.open || !isShortcut) return
    event.preventDefault()
    open()
  })
  input.addEventListener('input', showResults)
  dialog.addEventListener('click', ({ target }) => {
    if (target === dialog || (target as Element).closest('a')) dialog.close()
  })
  dialog.addEventListener('keydown', (event) => {
    if (event.isComposing) return
    const stops: HTMLElement[] = [input, ...list.querySelectorAll('a')]
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (step) stops[stops.indexOf(event.target as HTMLElement) + step]?.focus()
    else if (event.key === 'Enter' && event.target === input) stops[1]?.click()
    else return
    event.preventDefault()
  })
}

/** A section shows which words it has. Any other result would seem to be the answer, and a term without a lesson has no page. */
function isListed({ document: { type, source }, isAnswer }: Match): boolean {
  return type === 'manual' || (isAnswer && source !== '')
}

function summaryOf(count: number): string {
  if (count === 0) return 'No section has any of these words.'
  return count > maxResults ? `The best ${maxResults} of ${count} results` : `${count} result${count > 1 ? 's' : ''}`
}

function resultOf({ document, terms }: Match, query: string): HTMLElement {
  const { title, source, url, stepNumber, answer, fullText } = document
  const where = stepNumber ? `Lesson: ${source}, step ${stepNumber}` : source
  const text = fullText === undefined ? [answer] : excerptOf(fullText, terms, query)
  const link = element('a', element('b', where === title ? title : `${where} › ${title}`), element('span', ...text))
  link.setAttribute('href', url.startsWith('docs/') ? url.slice('docs/'.length) : `../${url}`)
  return element('li', link)
}

function excerptOf(text: string, terms: readonly string[], query: string): (Node | string)[] {
  // Terms are stems, and have only letters and digits.
  const pattern = new RegExp(`\\b((?:${terms.join('|')})[a-z]{0,4})\\b`, 'i')
  const phraseAt = text.toLowerCase().indexOf(query.trim().toLowerCase())
  const start = text.lastIndexOf(' ', (phraseAt < 0 ? text.search(pattern) : phraseAt) - 40) + 1
  const end = text.indexOf(' ', start + excerptLength)
  const excerpt = `${start > 1 ? '… ' : ''}${end < 0 ? text.slice(start) : `${text.slice(start, end)} …`}`
  return excerpt.split(pattern).map((part, at) => (at % 2 === 1 ? element('mark', part) : part))
}

function element(tag: string, ...children: readonly (Node | string)[]): HTMLElement {
  const created = document.createElement(tag)
  created.append(...children)
  return created
}
