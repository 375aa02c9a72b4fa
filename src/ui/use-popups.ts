import { useEffect, useState } from 'react'

type Popups = typeof import('./popups.tsx')

/** By then the first load is over. Prefetching keeps menus working if the network goes away. */
const prefetchMs = 30_000

/** The popup components, once they have loaded. A failed load leaves the rest of the page running. */
export function usePopups(isNeeded: boolean): Popups | undefined {
  const [popups, setPopups] = useState<Popups>()
  useEffect(() => {
    if (popups) return
    const load = (): void => void import('./popups.tsx').then(setPopups, isNeeded ? reportError : () => undefined)
    const timer = setTimeout(load, isNeeded ? 0 : prefetchMs)
    return () => clearTimeout(timer)
  }, [isNeeded, popups])
  return popups
}
