import type { Language } from '../i18n/language.ts'

/** A lesson, or one of its steps by its name. */
export type LessonPlace = { readonly lesson: string; readonly step?: string }

/** What search can find. A new type needs a source in build/search-documents.ts and a weight in search-index.ts. */
export type DocumentType = 'step' | 'lesson' | 'term' | 'cause' | 'manual' | 'figure'

/** What a result shows. */
export type SearchDocument = {
  readonly type: DocumentType
  /** A step's question, a term or a heading. */
  readonly title: string
  /** One sentence. */
  readonly answer: string
  /** The title of the lesson or of the manual's page that it opens. */
  readonly source: string
  /** Relative to the site. */
  readonly url: string
  /** Set if the page can open it in place. */
  readonly place?: LessonPlace
  /** The number that the lesson panel shows for the step of `place`. */
  readonly stepNumber?: number
  /** Set if its title and answer are not in the index's language. */
  readonly language?: Language
  /** The whole text, where results quote it. */
  readonly fullText?: string
}

/** A document with the texts that are searched but not shown. */
export type SourceDocument = SearchDocument & { readonly keywords: string; readonly text: string }

/** Relative to the site. */
export function indexPath(language: Language): string {
  return `search/${language}.json`
}
