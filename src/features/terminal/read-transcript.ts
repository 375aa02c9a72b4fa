import type { IBuffer } from '@xterm/xterm'

/** The screen and its scrollback as text, with wrapped rows joined. */
export function readTranscript(buffer: IBuffer): string {
  let text = ''
  for (let y = 0; y < buffer.length; y++) {
    const row = buffer.getLine(y)
    text += `${y === 0 || row?.isWrapped ? '' : '\n'}${row?.translateToString(true) ?? ''}`
  }
  return text.trimEnd()
}
