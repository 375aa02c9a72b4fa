// Express imports this module, and works without AsyncResource.
import { missingMembers } from '../core/system.ts'

export default missingMembers('async_hooks', 'AsyncLocalStorage createHook executionAsyncId')
