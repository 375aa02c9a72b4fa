// Asks for a password. Like bgentry/speakeasy, which has stty silence the terminal; stty complains where there is none.
import type { Context } from './command.ts'

export type Asker = Pick<Context, 'host' | 'out' | 'err' | 'readLine' | 'readInput'>

/** What was typed, or came through a pipe, up to the end of the line. */
export async function askSecret({ host, out, err, readLine, readInput }: Asker, prompt: string): Promise<string> {
  const stty = () => {
    if (!host.stdio.isTerminal) err("stty: 'standard input': Inappropriate ioctl for device\n")
  }
  out(prompt)
  stty()
  const line = (await readLine()) ?? (await readInput())
  out('\n')
  stty()
  return line.trim()
}
