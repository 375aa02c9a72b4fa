// Distinguishes the errors that the scheduler handles from bugs, which crash it.

import { ApiError } from '../../client-go/rest-client.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { PluginError } from './framework.ts'

export function isExpected(error: unknown): error is Error {
  return error instanceof PluginError || error instanceof ApiError || error instanceof NetworkError
}
