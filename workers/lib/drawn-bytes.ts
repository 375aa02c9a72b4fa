// Bytes that look like chance, and are the same for the same seed: of keys, and of what draws without a machine's dice.
import { sha256 } from './hash.ts'

export function drawnBytes(seed: string, length: number): Uint8Array {
  const pieces: string[] = []
  for (let i = 0; i * 64 < length * 2; i++) pieces.push(sha256(`${seed} ${i}`))
  const hex = pieces.join('')
  return Uint8Array.from({ length }, (_, i) => Number.parseInt(hex.slice(i * 2, i * 2 + 2), 16))
}
