// The error message for something that the simulation lacks. It is plain text, because it travels wherever the real error would:
// in an exception, a Status, an Event or a server's reply. The program that prints it with `stdio.error` records it.

const phrase = 'not supported in this simulation'

/** A `hint` that is capitalized or ends with a period follows as a sentence, any other after a colon. */
export function notSupported(feature: string, hint?: string, verb = 'is'): string {
  const rest = hint === undefined ? '' : `${/^[A-Z]|\.$/.test(hint) ? '.' : ':'} ${hint}`
  return `${feature} ${verb} ${phrase}${rest}`
}

export function notSupportedPlural(features: string, hint?: string): string {
  return notSupported(features, hint, 'are')
}

/** The optional prefixes are a shell's position and an error label. */
const line = new RegExp(
  `^(?:\\S+: (?:-c: )?(?:line )?\\d+: |-?(?:ba)?sh: )?(?:(?:error|warning|[EN]):? )?(.+?),? (?:or )?(?:is|are) ${phrase}.*`,
  'im',
)

/** The inverse of {@link notSupported}. Only for error messages: a program's output may be a user's text. */
export function parseNotSupported(error: string): { readonly feature: string; readonly message: string } | undefined {
  const [message, feature] = (error.includes(phrase) && line.exec(error)) || []
  return message && feature ? { feature, message } : undefined
}
