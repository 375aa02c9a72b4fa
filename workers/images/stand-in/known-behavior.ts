// What a container's settings prove about its real image: that it exits at once, never ends, or listens elsewhere.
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
  return missing.length > 0 && !hasUnreadSettings(host, context)
    ? exit(1, `error: the real ${image} exits without ${missing.join(' and ')}.`)
    : undefined
}

/** Whether the real image would start a server, also where its pod waits for it to end. */
export function startsServer({ config: { image, command, args }, exposedPorts }: ContainerContext): boolean {
  return !exposedPorts && command.length + args.length === 0 && factsOf(image).ports !== undefined
}

/** The real image's ports, if the pod names none of them and nothing could configure another. */
export function otherPorts(host: Host, context: ContainerContext): readonly number[] | undefined {
  const { image, expectations } = context.config
  const { ports = [] } = factsOf(image)
  if (!startsServer(context)) return undefined
  const named = [...context.ports, ...(expectations?.ports ?? [])]
  const variables = [standInFacts(host, context)['variables'] ?? []].flat()
  const numbers = variables.flatMap((name) => host.env[name]?.split(/\D/) ?? []).map(Number)
  const isNamed = named.some((port) => ports.includes(port) || numbers.includes(port))
  return named.length > 0 && !isNamed && !hasUnreadSettings(host, context) ? ports : undefined
}

/** A substitute for a Secret lacks the keys that `envFrom` would read, and a mount may hold settings or earlier data. */
function hasUnreadSettings(host: Host, context: ContainerContext): boolean {
  const mounts = [standInFacts(host, context)['mounts'] ?? []].flat()
  return (
    context.config.expectations?.hasEnvFrom === true ||
    mounts.some((path) => host.fs.tryRead(path) || host.fs.tryReaddir(path).length > 0)
  )
}
