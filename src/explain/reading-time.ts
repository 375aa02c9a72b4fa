const startMs = 1_000
/** About 200 English words a minute. A Hangul syllable holds about as much as two letters. */
const letterMs = 50
const minMs = 2_800
const maxMs = 9_000

/** How long Auto speed holds a caption, in wall-clock time. */
export function readingTimeMs(sentence: string): number {
  const letters = sentence.length + (sentence.match(/\p{Script=Hangul}/gu)?.length ?? 0)
  return Math.min(maxMs, Math.max(minMs, startMs + letters * letterMs))
}
