/**
 * The first line of a chunk. It has Chromium compile all of Monaco in a background thread while the file loads, instead of each
 * function on the main thread, during the first click or key that calls it. Other browsers ignore it.
 */
export function compileHint({ name }: { readonly name: string }): string {
  return name === 'monaco' ? '//# allFunctionsCalledOnLoad' : ''
}
