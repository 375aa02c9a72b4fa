// The process that sandboxed-kubectl.ts starts. Arguments: the recordings, kubectl, and one recording's name or ''.
import { runProcess } from '../command.ts'
import { replayInSandbox } from './real-kubectl.ts'
import type { Message } from './sandboxed-kubectl.ts'

void runProcess(async ([directory = '', kubectl = '', only], io) => {
  const send = (message: Message): void => io.stdout(`${JSON.stringify(message)}\n`)
  try {
    if (!process.env['WHEELHOUSE_SANDBOX']) throw new Error('use npm run conformance -- --kubectl PATH')
    const onFile: Parameters<typeof replayInSandbox>[3] = (family, result) => send({ family, result })
    send({ summaries: await replayInSandbox(directory, kubectl, only || undefined, onFile) })
    return 0
  } catch (error) {
    io.stderr(`${error instanceof Error ? error.message : error}\n`)
    return 1
  }
})
