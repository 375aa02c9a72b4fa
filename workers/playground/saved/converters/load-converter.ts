import type { Converter, ConverterPlatform } from '#workers/contract/converter.ts'

/** Loads the latest converter, which loads earlier ones when it needs them. `npm run freeze` updates the path. */
export async function loadConverter(): Promise<Converter> {
  return (await import('./1.3.0.js')).converter
}

/** Leaves out the rest of a playground's surroundings, whose listeners expect today's clusters. */
export function timeOf({ settle, nowMs, pause }: ConverterPlatform): ConverterPlatform {
  return { settle, nowMs, pause }
}
