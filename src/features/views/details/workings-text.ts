import type { LateMessages } from '../../../i18n/late-text.ts'

export type WorkingsText = LateMessages['workings']
