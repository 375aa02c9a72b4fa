import type { Host } from '../simulation/host.ts'

/** Reads standard input to its end. */
export async function readInput(host: Host): Promise<string> {
  const done = host.signal()
  let text = ''
  host.stdio.onStdin((piece) => {
    text += piece ?? ''
    if (piece === undefined) done.notify()
  })
  await done.wait()
  return text
}
