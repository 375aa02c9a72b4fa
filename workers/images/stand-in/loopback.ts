// Whether a stand-in listens only on the loopback address, as the program that it replaces would.
import type { Host } from '../../simulation/host.ts'
import { loopbackSetting } from '../../well-known/loopback-setting.ts'
import type { ContainerContext } from '../behavior.ts'

/** These have one address, which the command line and the variables decide. */
const server = /^(\S*python[\d.]* (-\w )*)?(\S*\/)?(flask|uvicorn|gunicorn|hypercorn|manage\.py runserver)\b/
/** Flask loads its variables from these files too, and the command line of the others may name one. */
const variableFiles: readonly string[] = ['.flaskenv', '.env']

/** The responsible setting. Only a built image's variables are known, so any other needs one that no variable overrides. */
export function loopbackReason(host: Host, { exposedPorts }: ContainerContext): string | undefined {
  const line = [host.calledAs, ...host.args].join(' ')
  if (!server.test(line) || /0\.0\.0\.0|::|--env-file| -e |--fd/.test(line)) return undefined
  if (variableFiles.some((name) => host.fs.tryRead(name)?.includes('HOST'))) return undefined
  // The command line overrides these, and the other variables are the application's own.
  const variables = Object.entries(host.env).filter(
    ([name]) => /^(FLASK_RUN|UVICORN)_HOST$/.test(name) && !/--host|-h /.test(line),
  )
  const setting = loopbackSetting(line, new Map(variables))
  return setting && (exposedPorts || /127\.0\.0\.1|localhost|runserver/.test(setting)) ? setting : undefined
}
