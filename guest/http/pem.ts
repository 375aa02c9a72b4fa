/** A TLS option can be a string, a Buffer, or a list of those. */
export function pem(option: unknown): string {
  return [option ?? ''].flat().join('\n')
}
