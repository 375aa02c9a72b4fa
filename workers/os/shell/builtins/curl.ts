// curl: plain HTTP from the laptop, and HTTPS to the API server.
import type { Builtin } from '../builtin.ts'

export const curl: Builtin = async (context) => {
  const { fetchWithCurl } = await context.shell.host.load(() => import('./curl-request.ts'))
  return fetchWithCurl(context)
}
