import { useMedia } from './use-media.ts'

export function useIsPhone(): boolean {
  return useMedia('(max-width: 760px)')
}
