import { useSpotlight } from '#src/state/narration/spotlight.ts'
import type { MachineParts } from '../../layout/model.ts'

/** Whether one of the machine's closed components is in the spotlight. */
export function useIsActing(machine: string, { closedBox, cards }: MachineParts): boolean {
  const prefix = `component:${machine}/`
  return useSpotlight(
    ({ keys }) =>
      closedBox !== undefined && [...keys].some((key) => key.startsWith(prefix) && !cards[key.slice(prefix.length)]),
  )
}
