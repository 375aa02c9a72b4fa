/** `to` is a package name, or a path with the same base as `path`. */
export function parseImports(path: string, text: string): { to: string; kind: 'value' | 'type' | 'lazy' | 'url' }[]
