// Validates IANA time zone names against the JavaScript runtime's database.

const wellFormed = /^[A-Za-z0-9_.+-]+(\/[A-Za-z0-9_.+-]+)*$/

export function isTimeZone(name: string): boolean {
  if (!wellFormed.test(name)) return false
  try {
    new Intl.DateTimeFormat('en', { timeZone: name })
    return true
  } catch {
    return false
  }
}
