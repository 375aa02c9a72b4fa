// vi and nano in a terminal that has an editor pane. The file goes to the pane in a private escape sequence; the pane's
// commands come back as lines of JSON on standard input.
import { attempt } from '../../fs/errno.ts'
import type { Context } from '../context.ts'

/** Write `save` to `path` (default: the opened file), then exit with `code` if `quit` is set and the write succeeded. */
type PaneCommand = {
  readonly save: string | undefined
  readonly path: string | undefined
  readonly quit: boolean
  readonly code: number
}

export async function editInPane(io: Context, path: string, text: string | undefined, word: string): Promise<number> {
  // JSON leaves DEL unescaped, and the terminal would turn it into ^?.
  const send = (message: object): void =>
    io.out(`\x1b]777;edit;${word};${JSON.stringify(message).replaceAll('\x7f', '\\u007f')}\x07`)
  send({ editor: io.name, path, text: text ?? '', isNew: text === undefined })
  for (;;) {
    const line = await io.stdin.readLine()
    if (line === undefined) return 1
    const command = parseCommand(line)
    if (command?.save !== undefined) {
      const { save } = command
      const error = attempt(() => io.fs.writeFile(command.path ?? path, save))?.message
      if (command.path !== undefined) send({ written: command.path, error })
      // Commands without a path come from format 1 recordings, in which a failed write ends the editor.
      else if (error) throw io.failure(`${path}: ${error}`)
      else io.out(`"${path}" ${save.split('\n').length - 1}L, ${save.length}B written\n`)
      if (error) continue
    }
    if (command?.quit) return command.code
  }
}

/** Undefined for a line that was typed into the terminal behind the pane. */
function parseCommand(line: string): PaneCommand | undefined {
  try {
    const { save, path, quit, code } = JSON.parse(line) as Record<string, unknown>
    return {
      save: typeof save === 'string' ? save : undefined,
      path: typeof path === 'string' ? path : undefined,
      quit: quit === true,
      code: code === 1 ? 1 : 0,
    }
  } catch {
    return undefined
  }
}
