// Regular expressions that users give to pgrep, journalctl and sysctl. RE2 matches in linear time.
import { Failure, type Invocation } from './command.ts'

export async function compilePattern(
  { host, name }: Invocation,
  pattern: string,
  ignoreCase = false,
): Promise<(text: string) => boolean> {
  if (pattern === '') return () => true
  const { RE2JS, RE2JSException } = await host.load(() => import('re2js'))
  try {
    const compiled = RE2JS.compile(pattern, ignoreCase ? RE2JS.CASE_INSENSITIVE : 0)
    return (text) => compiled.matcher(text).find()
  } catch (error) {
    throw error instanceof RE2JSException ? new Failure(`${name}: ${error.message}`, 2) : error
  }
}
