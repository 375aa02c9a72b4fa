// A session as a file, to keep it elsewhere or to pass it on.
import type { Recording } from '#workers/contract/recording.ts'
import type { PageView } from '../../state/storage/page-view.ts'

export const sessionFormat = 'wheelhouse-session'

export type SessionFile = { readonly name: string; readonly recording: Recording; readonly view: PageView }

export function writeSessionFile({ name, recording, view }: SessionFile): string {
  return `${JSON.stringify({ format: sessionFormat, version: 1, name, recording, view }, null, 1)}\n`
}
