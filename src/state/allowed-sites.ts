// The sites from which the current run may download without asking. They are never stored.
import { create } from 'zustand'

export const useAllowedSites = create<{ readonly sites: readonly string[] }>(() => ({ sites: [] }))

export function setSiteAllowed(site: string, isAllowed: boolean): void {
  useAllowedSites.setState(({ sites }) => ({
    sites: [...sites.filter((one) => one !== site), ...(isAllowed ? [site] : [])],
  }))
}

export function revokeAllSites(): void {
  useAllowedSites.setState({ sites: [] })
}
