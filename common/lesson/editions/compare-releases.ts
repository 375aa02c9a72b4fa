export const releasePattern = /^\d+\.\d+\.\d+(-dev)?$/

/** Negative if `release` is earlier than `own`. Text that is no version number counts as later, which excuses nothing. */
export function compareReleases(release: string, own: string): number {
  if (release === own) return 0
  // A development version comes before its release.
  const sortKey = (version: string): string => (version.endsWith('-dev') ? version : `${version}-final`)
  return releasePattern.test(release) ? sortKey(release).localeCompare(sortKey(own), 'en', { numeric: true }) : 1
}
