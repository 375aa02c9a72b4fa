// About how long a request is. Bodies travel as values, and most are small: it is counted only until it is clear that they are.

/** What stands around a text or a number: quotes, a comma. */
const marks = 3

/** Whether the texts in a value, with the marks around them, come to more than `most` characters. */
export function isLongerThan(most: number, value: unknown): boolean {
  const left: unknown[] = [value]
  let length = 0
  while (left.length > 0 && length <= most) {
    const one = left.pop()
    length += marks
    if (typeof one === 'string') length += one.length
    else if (Array.isArray(one)) for (const element of one) left.push(element)
    else if (typeof one === 'object' && one !== null)
      for (const key in one) {
        length += key.length + marks
        left.push((one as Record<string, unknown>)[key])
      }
  }
  return length > most
}
