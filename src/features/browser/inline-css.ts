// Replaces the URLs in a style sheet with their contents. One that these patterns miss is blocked by the frame's policy.

export type Resource = { readonly url: string; readonly text: string; readonly dataUrl: string }
/** Undefined if the resource could not be loaded. */
export type LoadResource = (reference: string, base: string) => Promise<Resource | undefined>

const quoted = String.raw`"[^"\n]*"|'[^'\n]*'`
const url = String.raw`url\(\s*(${quoted}|[^()\s]+)\s*\)`
/** Comments and strings match too, so that their text is left alone. */
const token = new RegExp(String.raw`/\*.*?(?:\*/|$)|@import\s*(?:${url}|(${quoted}))([^;]*);?|${url}|${quoted}`, 'gis')

/** `imported` has the sheets that are already part of the result, which ends import cycles. */
export async function inlineCss(
  css: string,
  base: string,
  load: LoadResource,
  imported = new Set<string>(),
): Promise<string> {
  const replace = async ([whole, importUrl, importString, media, plainUrl]: RegExpExecArray): Promise<string> => {
    const reference = (importUrl ?? importString ?? plainUrl)?.replace(/^["']|["']$/g, '')
    if (reference === undefined || /^(data:|#)/i.test(reference)) return whole
    const resource = await load(reference, base)
    if (media === undefined) return `url("${resource?.dataUrl ?? 'data:,'}")`
    if (!resource || imported.has(resource.url)) return ''
    const rules = await inlineCss(resource.text, resource.url, load, imported.add(resource.url))
    return media.trim() ? `@media ${media.trim()} {${rules}}` : rules
  }
  const replacements = await Promise.all([...css.matchAll(token)].map(replace))
  let index = 0
  return css.replace(token, () => replacements[index++] ?? '')
}
