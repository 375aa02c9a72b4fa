import { type Font, textWidth } from '../text-width.ts'

const gap = 8

/** One line of labels. Each takes the first of its places that is free, or is left out. */
export class LabelRow {
  readonly #taken: (readonly [number, number])[] = []
  readonly #left: number
  readonly #right: number

  constructor(left: number, right: number) {
    this.#left = left
    this.#right = right
  }

  /** Keeps labels off a sign. */
  reserve(left: number, right: number): void {
    this.#taken.push([left + gap - 2, right - gap + 2])
  }

  /** `places` gives the left edges to try for a text of that width. */
  place(
    texts: readonly string[],
    font: Font,
    places: (width: number) => readonly number[],
  ): { readonly x: number; readonly width: number; readonly text: string } | undefined {
    for (const text of texts) {
      const width = textWidth(text, font)
      const x = places(width).find(
        (left) =>
          left >= this.#left &&
          left + width <= this.#right &&
          this.#taken.every(([from, to]) => left >= to + gap || left + width <= from - gap),
      )
      if (x === undefined) continue
      this.#taken.push([x, x + width])
      return { x, width, text }
    }
    return undefined
  }
}
