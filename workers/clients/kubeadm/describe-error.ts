import { isApiError } from '../../client-go/rest-client.ts'
import { ConfigError } from '../../component-base/run.ts'
import { ErrnoError } from '../../os/fs/errno.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { KubeadmError } from './kubeadm-error.ts'

/** The message of an error that kubeadm expects. Any other is a bug and is thrown again. */
export function describeError(error: unknown): string {
  if (error instanceof ErrnoError) return `open ${error.path}: ${error.message.toLowerCase()}`
  if (
    error instanceof KubeadmError ||
    error instanceof ConfigError ||
    error instanceof NetworkError ||
    isApiError(error)
  )
    return error.message
  throw error
}
