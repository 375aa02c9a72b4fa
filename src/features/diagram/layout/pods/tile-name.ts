import { textWidth } from '../text-width.ts'

/**
 * Shortens a pod name for its tile by omitting what its owner and machine already show. The suffix distinguishes it from its
 * siblings: `web-7c9d8f6b5-k2x4p` of Deployment `web` becomes `web` and `-k2x4p`, and the static pod
 * `kube-apiserver-control-plane` of Node `control-plane` becomes `apiserver`.
 */
export function tileName(
  name: string,
  namespace: string,
  root: string,
  isShort: boolean,
): readonly [stem: string, ending: string] {
  const plain = (text: string) => (namespace === 'kube-system' ? text.replace(/^kube-/, '') : text)
  if (root !== '' && name.endsWith(`-${root}`)) return [plain(name.slice(0, -root.length - 1)), '']
  // A pod that has left its ReplicaSet keeps the name that its tile had.
  const [, stem, suffix = ''] = /^(.+)-[^\W_aeiou01]{8,10}(-\w{5})$/.exec(name) ?? []
  if (stem && name === root) return [plain(stem), isShort ? '' : suffix]
  if (root === '' || name === root || !name.startsWith(`${root}-`)) return [plain(name), '']
  return [plain(root), isShort ? '' : name.slice(name.lastIndexOf('-'))]
}

/**
 * For a stem that is too long for its tile: without the leading words that it shares with another workload's name, such as
 * that of a Helm release. Beside `shop-cart`, `shop-recommendations` is `…recommendations`.
 */
export function distinctStem(stem: string, others: readonly string[]): string {
  for (let end = stem.lastIndexOf('-'); end > 0; end = stem.lastIndexOf('-', end - 1)) {
    const prefix = stem.slice(0, end + 1)
    const siblings = others.filter((other) => other !== stem)
    if (
      siblings.some((other) => other.startsWith(prefix)) &&
      !siblings.some((other) => other.endsWith(stem.slice(end)))
    )
      return `…${stem.slice(end + 1)}`
  }
  const shared = Math.max(
    0,
    ...others.map((other) => (other === stem ? 0 : stem.split('').findIndex((letter, at) => letter !== other[at]))),
  )
  return shared > 5 ? `${stem.slice(0, 2)}…${stem.slice(shared)}` : stem
}

/** Room for a random suffix and about six letters of the stem. */
const minWidthForBoth = 85

/** The ending is dropped to keep the stem whole. If the stem is cut anyway, the ending stays, because it tells pods apart. */
export function keepsEnding(stem: string, ending: string, width: number): boolean {
  return (
    ending.length <= 3 ||
    textWidth(stem + ending, 11.5) <= width ||
    (textWidth(stem, 11.5) > width && width >= minWidthForBoth)
  )
}

/** The room for the name on a tile. One with a single line also has the status glyph there. */
export function nameWidth(tile: { readonly width: number }, detail: string): number {
  return tile.width - (detail === 'word' ? 20 : 12)
}

/** The ending, marked if a part of the name before it is left out. In a tight spot, the ellipsis also stands for the hyphen. */
export function withEllipsis(name: string, stem: string, ending: string, width: number): string {
  if (ending === '' || name.endsWith(stem + ending)) return ending
  return `${textWidth(`${stem}…${ending.replace(/\w/g, '0')}`, 12) + 16 <= width ? '-' : ''}…${ending.slice(1)}`
}
