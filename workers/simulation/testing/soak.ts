/** Whether the test runs in `npm run test:soak`. */
export const isSoak: boolean = process.env['WHEELHOUSE_SOAK'] === '1'

/** How many random cases a `*.property.test.ts` file tries: a few in `npm run test:full`, more in `npm run test:soak`. */
export function caseCount({ normal, soak }: { readonly normal: number; readonly soak: number }): number {
  return isSoak ? soak : normal
}

type SeedRange = { readonly first: number; readonly last: number }

/**
 * `count` consecutive seeds of a range, which wrap around at its end. scripts/test-steps.mjs derives the rotation from the commit.
 * Two of 10 to 14 are 10 and 11 in rotation 0, 12 and 13 in rotation 1, and 14 and 10 in rotation 2.
 */
export function rotatedSeeds(count: number, { first, last }: SeedRange, offset = 0): number[] {
  const rotation = Number(process.env['SOAK_ROTATION'] ?? 0) + offset
  return Array.from({ length: count }, (_, index) => first + ((rotation * count + index) % (last - first + 1)))
}
