import { useMedia } from './use-media.ts'

const query = '(max-width: 760px)'

export function useIsPhone(): boolean {
  return useMedia(query)
}

export function isPhone(): boolean {
  return matchMedia(query).matches
}
