import { useMedia } from '../state/use-media.ts'

export function useIsPhone(): boolean {
  return useMedia('(max-width: 760px)')
}
