// What a component does with a valid upstream flag that the simulation does not implement.
import { notSupported } from '../apimachinery/not-supported.ts'
import { parseDuration } from '../lib/flags/pflag.ts'
import type { Host } from '../simulation/host.ts'

/** These make the program do one task and exit, so it cannot go on without them. */
const commands = ['cleanup', 'init-only', 'plugins', 'runonce', 'write-config-to']
const readsFile =
  /(^|-)(config|auth|policy|ca|cert|key)-file$|^(authentication|authorization|cloud|image-credential-provider)-config$/
const takesTime = /-(duration|frequency|interval|period|timeout|ttl)$/

/** Why the program cannot skip the flag: the real one would reject its value, or it is a command. */
export function skipError({ fs }: Host, name: string, value: string, choices?: readonly string[]): string | undefined {
  const invalid = `invalid argument "${value}" for "--${name}" flag`
  if (commands.includes(name)) return notSupported(`--${name}`)
  if (choices && !choices.includes(value)) return `${invalid}: must be one of: ${choices.join(', ')}`
  if (readsFile.test(name) && !fs.access(value)) return `--${name}: open ${value}: no such file or directory`
  // Some flags with such a name take a number or a boolean.
  if (takesTime.test(name) && !/^(-?\d+|true|false)$/.test(value) && parseDuration(value) === undefined)
    return `${invalid}: time: invalid duration "${value}"`
  return undefined
}
