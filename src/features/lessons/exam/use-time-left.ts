import { useEffect, useState } from 'react'

/** Seconds until `endsAt`, and the same as `1:59:03`. */
export function useTimeLeft(endsAt: number): { readonly seconds: number; readonly clock: string } {
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1000)
    return () => clearInterval(timer)
  }, [])
  const seconds = Math.max(0, Math.floor((endsAt - now) / 1000))
  return { seconds, clock: new Date(seconds * 1000).toISOString().slice(12, 19) }
}
