// The error that rejects a request. Any stage may throw it, and the client receives its Status.
import type { Status } from '../../apimachinery/meta-types.ts'

export class StatusError extends Error {
  readonly status: Status
  constructor(status: Status) {
    super(status.message ?? '')
    this.status = status
  }
  get reason(): string {
    return this.status.reason ?? ''
  }
}

export function reject(status: Status): never {
  throw new StatusError(status)
}
