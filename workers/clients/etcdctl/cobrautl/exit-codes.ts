// Like etcd's pkg/cobrautl/error.go.
import { Failure } from '#workers/lib/cobra/exit.ts'
export const exitCodes = { error: 1, connection: 2, input: 3, feature: 4, interrupted: 5, arguments: 128 } as const

export function failArguments(message: string): never {
  throw new Failure(exitCodes.arguments, message)
}
