import type { LazyMessages } from '../../../i18n/lazy-text.ts'

export type DetailsText = LazyMessages['details']
