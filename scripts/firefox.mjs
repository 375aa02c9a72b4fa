import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/** The path of an installed Firefox, or undefined. */
export function findFirefox() {
  const { FIREFOX_PATH, PATH = '', PROGRAMFILES = '' } = process.env
  if (FIREFOX_PATH && !existsSync(FIREFOX_PATH)) throw new Error(`FIREFOX_PATH does not exist: ${FIREFOX_PATH}`)
  return [
    FIREFOX_PATH,
    ...['firefox-esr', 'firefox'].flatMap((name) => PATH.split(delimiter).map((directory) => join(directory, name))),
    '/Applications/Firefox.app/Contents/MacOS/firefox',
    join(PROGRAMFILES, 'Mozilla Firefox', 'firefox.exe'),
  ].find((path) => path && existsSync(path))
}
