import { withoutCredentials } from '#common/recording/credentials.ts'
import type { RecordedInput } from '#workers/contract/recording.ts'

const maxLength = 200

/** An input in a few words that need no translation; empty if it has no content, like Ctrl-C. */
export function describeInput(input: RecordedInput | undefined): string {
  switch (input?.type) {
    case 'apply':
      return input.file
    case 'file':
    case 'image':
      return input.name
    case 'exec':
      return withoutCredentials(input.line).slice(0, maxLength)
    case 'stdin':
      if (input.isHidden || input.isUnprompted) return '…'
      // vi and nano send their commands as JSON.
      if (input.text.startsWith('{"save":')) return ':w'
      return input.text.startsWith('{"quit":') ? ':q' : withoutCredentials(input.text).trim().slice(0, maxLength)
    case 'chaos':
      if (input.fault.type === 'traffic') return `traffic ${input.fault.target}`
      return `${input.fault.type} ${'node' in input.fault ? input.fault.node : input.fault.machine}`
    case 'machine':
      return `${input.change.action} ${input.change.machine.name}`
    case 'request':
      return `${input.request.method} ${input.request.path}`.slice(0, maxLength)
    default:
      return ''
  }
}
