import { useEffect, useState } from 'react'
import { useExam } from './exam.ts'

/** Seconds until `endsAt`, and the same as `1:59:03`. */
export function useTimeLeft(endsAt: number): { readonly seconds: number; readonly clock: string } {
  const pausedAt = useExam((state) => state.pausedAt)
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const tick = (): void => setNow(Date.now())
    const timer = setInterval(tick, 1000)
    const stop = useExam.subscribe(tick)
    return () => {
      clearInterval(timer)
      stop()
    }
  }, [])
  const seconds = Math.max(0, Math.floor((endsAt - (pausedAt ?? now)) / 1000))
  return { seconds, clock: new Date(seconds * 1000).toISOString().slice(12, 19) }
}
