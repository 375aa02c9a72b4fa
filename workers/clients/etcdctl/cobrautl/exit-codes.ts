// Like etcd's pkg/cobrautl/error.go.
export const exitCodes = { error: 1, connection: 2, input: 3, feature: 4, interrupted: 5, arguments: 128 } as const
