const embedded = new Map<string, Promise<string>>()

/** The page's own fonts as CSS with the fonts inside. Of the Korean font, only the slices that `text` needs are included. */
export async function faces(text = ''): Promise<string> {
  const codes = [...new Set(text.match(/\p{Script=Hangul}/gu))].map((letter) => letter.charCodeAt(0))
  const rules = [...document.styleSheets].flatMap((sheet) =>
    [...sheet.cssRules].filter((rule) => rule instanceof CSSFontFaceRule).map((rule) => ({ rule, sheet })),
  )
  const texts = await Promise.all(
    rules.map(async ({ rule: { style, cssText }, sheet }) => {
      const isNeeded =
        style.getPropertyValue('font-family').includes('Atkinson') ||
        coversAny(style.getPropertyValue('unicode-range'), codes)
      const address = isNeeded ? /url\("?([^")]+)"?\)/.exec(style.getPropertyValue('src'))?.[1] : undefined
      if (address === undefined) return ''
      return cssText.replace(
        /url\([^)]+\)/,
        `url(${await fontData(new URL(address, sheet.href ?? document.baseURI).href)})`,
      )
    }),
  )
  return texts.filter(Boolean).join('\n')
}

/** `ranges` is a `unicode-range`, such as `U+AC00-AC01, U+AC04`. */
function coversAny(ranges: string, codes: readonly number[]): boolean {
  if (codes.length === 0) return false
  return [...ranges.matchAll(/U\+([\da-f]+)(?:-([\da-f]+))?/gi)].some(([, first = '', last = first]) => {
    const [min, max] = [Number.parseInt(first, 16), Number.parseInt(last, 16)]
    return codes.some((code) => code >= min && code <= max)
  })
}

/** Every frame of a clip needs the same fonts. */
function fontData(url: string): Promise<string> {
  const data = embedded.get(url) ?? fetch(url).then(async (response) => dataAddress(await response.blob()))
  embedded.set(url, data)
  data.catch(() => embedded.delete(url))
  return data
}

function dataAddress(content: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader()
    reader.onload = () => resolve(String(reader.result))
    reader.onerror = () => reject(reader.error ?? new Error('unreadable'))
    reader.readAsDataURL(content)
  })
}
