// Turns untrusted HTML into elements that have no script and no URL that the real browser could request. They go into the
// frame as nodes, and are never parsed again.
import createPurifier from 'dompurify'
import { inlineCss, type LoadResource } from './inline-css.ts'

export type PreparedHtml = {
  /** The `html` element. The targets of its links and forms are in {@link targetAttribute}. */
  readonly root: Element
  /** What relative URLs start from. */
  readonly base: string
  readonly hasScripts: boolean
  /** The target of a `<meta http-equiv="refresh">`, which is not followed. Empty for the page itself. */
  readonly refresh: string | undefined
}

export const targetAttribute = 'data-wheelhouse-target'

/** The default instance has the hooks of other features. */
const purifier = createPurifier(window)

export function resolveUrl(reference: string, base: string): string {
  try {
    return new URL(reference, base).href
  } catch {
    return reference
  }
}

export async function prepareHtml(html: string, url: string, load: LoadResource): Promise<PreparedHtml> {
  const source = new DOMParser().parseFromString(html, 'text/html').documentElement
  const base = resolveUrl(source.querySelector('base[href]')?.getAttribute('href') ?? '', url)
  const refresh = source.querySelector('meta[http-equiv="refresh" i]')?.getAttribute('content')
  for (const element of source.querySelectorAll('noscript')) element.replaceWith(...element.childNodes)
  const root = purifier.sanitize(source.outerHTML, {
    WHOLE_DOCUMENT: true,
    RETURN_DOM: true,
    // Fields are often called "name" or "title".
    SANITIZE_DOM: false,
    ADD_TAGS: ['link'],
    ADD_ATTR: ['form', 'formaction', 'formmethod', 'formnovalidate'],
    FORBID_TAGS: ['audio', 'video', 'source', 'track', 'template'],
    FORBID_ATTR: [targetAttribute, 'download'],
  }) as Element
  await Promise.all([root, ...root.querySelectorAll('*')].map((element) => rewrite(element, base, load)))
  return {
    root,
    base,
    hasScripts: [...source.querySelectorAll('*')].some(isScripted),
    refresh: refresh?.replace(/^[\d.\s]*[;,]?\s*(url\s*=\s*)?['"]?|['"]$/gi, ''),
  }
}

function isScripted(element: Element): boolean {
  if (element.localName === 'script') return /^$|module|script/i.test(element.getAttribute('type') ?? '')
  return element.getAttributeNames().some((name) => name.startsWith('on')) || element.matches('[href^="javascript:" i]')
}

async function rewrite(element: Element, base: string, load: LoadResource): Promise<void> {
  /** Removes all of the attributes, and returns the first value. */
  const take = (...names: readonly string[]): string | undefined => {
    const values = names.flatMap((name) => element.getAttribute(name) ?? [])
    for (const name of names) element.removeAttribute(name)
    return values[0]
  }
  const embed = async (name: string, reference: string | undefined): Promise<void> => {
    if (!reference) return
    const value = /^(data:|#)/i.test(reference) ? reference : (await load(reference, base))?.dataUrl
    element.setAttribute(name, value ?? 'data:,')
  }
  const href = take('href', 'xlink:href')
  if (element.matches('link')) {
    const sheet = href && element.matches('[rel="stylesheet" i]') && (await load(href, base))
    if (!sheet) return element.remove()
    const style = document.createElement('style')
    style.media = take('media') ?? ''
    element.replaceWith(style)
    style.textContent = await inlineCss(sheet.text, sheet.url, load)
    return
  }
  const isLink = element.matches('a, area')
  const target = take('action', 'formaction') ?? (isLink ? href : undefined)
  if (target !== undefined) element.setAttribute(targetAttribute, target)
  // A real URL would be looked up on hover, and opened from the context menu.
  if (isLink && href !== undefined) element.setAttribute('href', 'about:blank')
  // These names become properties of the frame's document.
  if (element.matches('img, form')) take('name')
  const candidate = take('srcset')?.split(/,?\s/)[0]
  await embed('src', take('src') ?? candidate)
  await embed('background', take('background'))
  if (!isLink) await embed('href', href)
  const declarations = take('style')
  if (declarations) element.setAttribute('style', await inlineCss(declarations, base, load))
  if (element.matches('style')) element.textContent = await inlineCss(element.textContent ?? '', base, load)
}
