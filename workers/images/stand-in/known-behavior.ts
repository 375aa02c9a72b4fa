// The start-up failures of real images that a container's settings prove.
import type { Host } from '../../simulation/host.ts'
import { factsOf, missingVariables } from '../../well-known/image-facts.ts'
import type { ContainerContext } from '../behavior.ts'
import { standInFacts } from './facts.ts'

/** Logs the reason and returns the exit code, if the real image would end at once. */
export function knownExit(host: Host, context: ContainerContext): number | undefined {
  const { image, command, args, stdin, expectations } = context.config
  // A built image may have any name.
  if (context.exposedPorts || command.length > 0) return undefined
  const { ends, failsBeside = '' } = factsOf(image)
  const exit = (code: number, reason: string): number => {
    host.stdio.stderr(`${reason} So does its stand-in.\n`)
    return code
  }
  if (ends && args.length === 0 && !stdin && !expectations?.mustComplete)
    return exit(0, `The real ${image} exits at once without a command.`)
  if (args[0] && !args[0].startsWith('-')) return undefined
  const link = `${failsBeside.toUpperCase().replaceAll('-', '_')}_PORT`
  if (host.env[link]?.startsWith('tcp://'))
    return exit(1, `error: the real ${image} fails on ${link}, which Kubernetes sets for the Service ${failsBeside}.`)
  const missing = missingVariables(
    image,
    Object.keys(host.env).filter((name) => host.env[name]),
  )
  // A substitute for a Secret lacks the keys that `envFrom` would read, and a mount may hold settings or earlier data.
  const mounts = [standInFacts(host, context)['mounts'] ?? []].flat()
  const isUndecided =
    expectations?.hasEnvFrom || mounts.some((path) => host.fs.tryRead(path) || host.fs.tryReaddir(path).length > 0)
  return missing.length > 0 && !isUndecided
    ? exit(1, `error: the real ${image} exits without ${missing.join(' and ')}.`)
    : undefined
}
