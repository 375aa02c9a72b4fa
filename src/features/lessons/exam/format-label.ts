import type { ExamFormat } from '../../../../lesson/exam.ts'
import type { lessonText } from '../text/localize.ts'

/** `CKA · Full exam`, or `CKAD · Application deployment`. */
export function formatLabel({ name, scope }: ExamFormat, { exam, domains }: ReturnType<typeof lessonText>): string {
  return `${name.toUpperCase()} · ${scope === 'full' || scope === 'short' ? exam.scopes[scope] : domains[scope]}`
}
