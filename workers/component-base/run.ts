// The common entry point of Kubernetes components. Like component-base/cli.Run.
import type { Program } from '../simulation/host.ts'
import { NetworkError } from '../simulation/network-error.ts'
import { klog } from './klog.ts'

/** A flag or file prevents a program from starting. Any other exception is a bug and causes a panic. */
export class ConfigError extends Error {}

/** The command line cannot be parsed. */
export class UsageError extends ConfigError {}

export function failConfig(message: string): never {
  throw new ConfigError(message)
}

/** Runs `read` and puts `prefix` before the message of a ConfigError. */
export function withErrorPrefix<T>(prefix: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw error instanceof ConfigError ? new ConfigError(`${prefix}: ${error.message}`) : error
  }
}

/** Logs configuration errors and exits with status 1. */
export function component(main: Program): Program {
  return async (host) => {
    try {
      return await main(host)
    } catch (error) {
      if (error instanceof UsageError) host.stdio.error(`Error: ${error.message}\n`)
      else if (error instanceof ConfigError) klog(host, 'E', 'run.go:72', 'command failed', { err: error.message })
      else if (error instanceof NetworkError && error.code === 'in-use')
        klog(host, 'E', 'run.go:72', 'command failed', { err: `failed to create listener: ${error.message}` })
      else throw error
      return 1
    }
  }
}
