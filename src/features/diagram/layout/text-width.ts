/** Estimates the width of semibold text. Layout does not measure, so that it is pure and need not wait for fonts. */
export function textWidth(text: string, fontSize: number): number {
  let em = 0
  for (const character of text) {
    if ('ijltfr-.·/ '.includes(character)) em += 0.35
    else if ('mwMW…'.includes(character)) em += 0.82
    else if (character >= 'ᄀ') em += 0.96
    else em += /[A-Z0-9]/.test(character) ? 0.63 : 0.56
  }
  return em * fontSize
}

/** A machine's name if it fits, else its trailing number (`worker-12` becomes `12`), else ''. */
export function fittingName(name: string, width: number, fontSize: number): string {
  return [name, /\d+$/.exec(name)?.[0] ?? ''].find((each) => textWidth(each, fontSize) <= width) ?? ''
}
