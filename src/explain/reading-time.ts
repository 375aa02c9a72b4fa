const startMs = 1_000
/** About 200 English words a minute. */
const letterMs = 50
const minMs = 2_800
const maxMs = 9_000

/** In letters. A Hangul syllable holds about as much as two, and is as wide. */
export function lengthOf(sentence: string): number {
  return sentence.length + (sentence.match(/\p{Script=Hangul}/gu)?.length ?? 0)
}

/** How long Auto speed holds a caption, in wall-clock time. */
export function readingTimeMs(sentence: string): number {
  return Math.min(maxMs, Math.max(minMs, startMs + lengthOf(sentence) * letterMs))
}
