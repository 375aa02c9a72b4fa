/** How many random cases a `*.property.test.ts` file tries: a few in `npm test`, more in `npm run test:soak`. */
export function caseCount({ normal, soak }: { readonly normal: number; readonly soak: number }): number {
  return process.env['WHEELHOUSE_SOAK'] === '1' ? soak : normal
}
