import type { Context } from './command.ts'

/** The line that is typed in answer to a question, in lower case; '' when there is none. */
export async function readAnswer({ host }: Context): Promise<string> {
  const answered = host.signal()
  let text = ''
  host.stdio.onStdin((piece) => {
    text += piece ?? '\n'
    if (text.includes('\n')) answered.notify()
  })
  await answered.wait()
  return text.split('\n')[0]?.trim().toLowerCase() ?? ''
}
