// Asks for a password. Like bgentry/speakeasy, which has stty silence the terminal; stty complains where there is none.
import type { Host } from '#workers/simulation/host.ts'

export type Asker = {
  readonly host: Host
  readonly out: (text: string) => void
  readonly err: (text: string) => void
  readonly readInput: () => Promise<string>
  readonly readLine: () => Promise<string | undefined>
}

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
