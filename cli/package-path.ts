import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const file = fileURLToPath(import.meta.url)

/** Whether this code runs from the bundle in lib/ and not from its source in cli/. */
export const isBundled: boolean = !file.endsWith('.ts')

/** The absolute path of a file of the package. Both cli/ and lib/ are one level below its root. */
export function packagePath(path: string): string {
  return join(dirname(file), '..', path)
}
