import { isIncomplete } from '../os/shell/syntax/parser.ts'

export function needsMoreLines(text: string): boolean {
  return isIncomplete(`${text}\n`, { dialect: 'bash' })
}
