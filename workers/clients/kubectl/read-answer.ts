import { readConfirmation } from '../../os/read-confirmation.ts'
import type { Context } from './command.ts'

/** The line that is typed in answer to a question, in lower case; '' when there is none. */
export async function readAnswer({ host }: Context): Promise<string> {
  return (await readConfirmation(host)).trim().toLowerCase()
}
