import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/** The paths of WebKitGTK's WebDriver and of the X server that it needs, or undefined. */
export function findWebKit() {
  const directories = (process.env.PATH ?? '').split(delimiter)
  const find = (name) => directories.map((directory) => join(directory, name)).find((path) => existsSync(path))
  const [driver, xvfb] = [find('WebKitWebDriver'), find('Xvfb')]
  return driver && xvfb ? { driver, xvfb } : undefined
}
