export type FileLanguage = 'yaml' | 'javascript' | 'json' | 'dockerfile' | 'plaintext'

/** A file with an unknown name is taken for a manifest. */
export function fileLanguage(name: string): FileLanguage {
  if (/\.ya?ml$/i.test(name)) return 'yaml'
  if (/\.[cm]?js$/.test(name)) return 'javascript'
  if (/^(Docker|Container)file(\.|$)|\.dockerfile$/i.test(name)) return 'dockerfile'
  if (name.endsWith('.json')) return 'json'
  return /\.(html|css|svg)$/.test(name) ? 'plaintext' : 'yaml'
}

/** A program is deployed, whereas a manifest is applied. */
export function isProgram(name: string): boolean {
  return ['javascript', 'dockerfile'].includes(fileLanguage(name))
}
