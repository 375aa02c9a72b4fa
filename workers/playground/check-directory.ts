// A copied directory is unpacked by a program that no terminal shows, so its invalid image descriptions are reported here.
import { descriptionErrors } from '../os/net/image-descriptions.ts'
import { textsOf, unpackDirectory } from './unpack-directory.ts'

/** Returns the first error. `name` ends with a slash. */
export async function checkDirectory(name: string, base64: string): Promise<string | undefined> {
  const [error] = descriptionErrors(textsOf(await unpackDirectory(name.slice(0, -1), base64)))
  return error && `An ImageDescription was skipped. ${error}`
}
