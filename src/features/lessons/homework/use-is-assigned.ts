import { useEffect, useState } from 'react'
import type { Attempt } from '#common/lesson/engine/attempt.ts'
import { assignedSeed } from './assignment-store.ts'

/** Whether an assignment has the attempt's lesson and seed. */
export function useIsAssigned({ key, seed }: Pick<Attempt, 'key' | 'seed'>): boolean {
  const [isAssigned, setIsAssigned] = useState(false)
  useEffect(() => {
    assignedSeed(key, seed).then((assigned) => setIsAssigned(assigned !== undefined), reportError)
  }, [key, seed])
  return isAssigned
}
