import type { Host } from '../simulation/host.ts'

/** Reads the reply to a yes/no prompt, with its newline. Lines typed after it stay in the terminal. */
export async function readConfirmation(host: Host): Promise<string> {
  const arrived = host.signal()
  let text = ''
  host.stdio.onStdin((piece) => {
    text += piece ?? ''
    if (piece === undefined || text.includes('\n')) arrived.notify()
  })
  await arrived.wait()
  const end = text.indexOf('\n') + 1 || text.length
  host.stdio.releaseStdin(text.slice(end))
  return text.slice(0, end)
}
