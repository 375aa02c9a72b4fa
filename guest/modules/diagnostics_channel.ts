// Express publishes to channels. Nothing can subscribe to them.
import { missingMembers } from '../core/system.ts'

const subscriptions = missingMembers('diagnostics_channel', 'subscribe unsubscribe')
const channel = (): object => ({ ...subscriptions, hasSubscribers: false, publish: () => {} })

export default {
  ...subscriptions,
  channel,
  tracingChannel: (): object => ({
    ...channel(),
    ...Object.fromEntries(['start', 'end', 'asyncStart', 'asyncEnd', 'error'].map((name) => [name, channel()])),
  }),
}
