// Orders of text, in the C locale.

export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
}

/** Like gnulib's filevercmp: `1.9` precedes `1.10`, `~` precedes everything, and a file's extension counts last. */
export function compareVersions(a: string, b: string): number {
  const stem = (name: string): string => name.replace(/(?<=.)(\.[A-Za-z~][A-Za-z\d~]*)+$/, '')
  return compareSegments(stem(a), stem(b)) || compareSegments(a, b)
}

function compareSegments(a: string, b: string): number {
  const [left, right] = [a.split(/(\d+)/), b.split(/(\d+)/)]
  const rank = (char = ''): number =>
    char === '' ? 0 : char === '~' ? -1 : char.charCodeAt(0) + (/[a-z]/i.test(char) ? 0 : 256)
  for (let index = 0; index < Math.max(left.length, right.length); index++) {
    const [one, other] = [left[index] ?? '', right[index] ?? '']
    if (index % 2 === 1 && BigInt(one) !== BigInt(other)) return BigInt(one) < BigInt(other) ? -1 : 1
    for (let at = 0; index % 2 === 0 && at < Math.max(one.length, other.length); at++)
      if (one[at] !== other[at]) return rank(one[at]) - rank(other[at])
  }
  return 0
}
