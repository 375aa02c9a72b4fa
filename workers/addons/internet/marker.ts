// Marks a served file as our own equivalent of the real one.

export const markerText =
  "Wheelhouse's compact equivalent of this file, for the simulation only. It is not the original."

/** Adds a comment to YAML, scripts and repository definitions. Other formats have no room for one. */
export function marked(path: string, text: string): string {
  if (text.startsWith('#!')) return text.replace('\n', `\n# ${markerText}\n`)
  return /\.(ya?ml|repo|sh|service|socket|conf)$/.test(path) ? `# ${markerText}\n${text}` : text
}
