import { ApiError } from '../../client-go/rest-client.ts'
import { ErrnoError } from '../../os/fs/errno.ts'

/** Printed as `Error: message`, with exit code 1. */
export class HelmError extends Error {}

export function fail(message: string): never {
  throw new HelmError(message)
}

/** The message of an error that a user can cause. Any other is a bug and is thrown again. */
export function messageOf(error: unknown): string {
  if (error instanceof HelmError || error instanceof ApiError) return error.message
  if (error instanceof ErrnoError) return `open ${error.path}: ${error.message.toLowerCase()}`
  throw error
}

/** Like fmt.Errorf("prefix: %w", err). */
export async function wrap<T>(prefix: string, action: () => T | Promise<T>): Promise<T> {
  try {
    return await action()
  } catch (error) {
    return fail(`${prefix}: ${messageOf(error)}`)
  }
}
