const [esc, bell] = ['\x1b', '\x07']
const escapeSequence = new RegExp(`${esc}\\][^${bell}]*${bell}|${esc}\\[[\\d;?]*[A-Za-z]`, 'g')

/** Terminal output without colors and other escape sequences. */
export function plainText(output: string): string {
  return output.replace(escapeSequence, '')
}
