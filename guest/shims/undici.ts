// What the Kubernetes client uses of undici.
import { missingMembers } from '../core/system.ts'

class Agent {
  readonly options: object | undefined

  constructor({ connect }: { readonly connect?: object } = {}) {
    this.options = connect
  }
}

export default { ...missingMembers('undici', 'ProxyAgent'), Agent, Headers, fetch }
