// The image reference parsing that the API server needs. Like pkg/util/parsers.

const repository =
  /^(?:(?:[a-zA-Z0-9](?:[a-zA-Z0-9.-]*[a-zA-Z0-9])?)(?::\d+)?\/)?[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*$/
const maxLength = 255

/** The image's tag: `latest` if it has neither tag nor digest, and '' if it has only a digest or is invalid. */
export function imageTag(image: string): string {
  const [name = '', digest] = image.split('@', 2)
  const colon = name.lastIndexOf(':')
  const hasTag = colon > name.lastIndexOf('/')
  const path = hasTag ? name.slice(0, colon) : name
  if (path.length > maxLength || !repository.test(path)) return ''
  if (hasTag) return name.slice(colon + 1)
  return digest === undefined ? 'latest' : ''
}
