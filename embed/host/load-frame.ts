// Loads the widget's page into a frame. CDNs for npm packages serve no HTML, so there the page is fetched as text and
// written into the frame, which then has the origin of the page around it.

/** By the widget's directory: its markup, or '' if the host serves the page. */
const markups = new Map<string, Promise<string>>()

export async function loadFrame(frame: HTMLIFrameElement, url: URL): Promise<void> {
  const directory = new URL('./', url).href
  const isProbed = url.origin !== location.origin && url.pathname.endsWith('/') && url.protocol !== 'file:'
  if (isProbed && !markups.has(directory)) markups.set(directory, markupAt(directory))
  const markup = isProbed && (await markups.get(directory))
  if (!markup) frame.src = url.href
  else
    frame.srcdoc = markup
      .replaceAll('="../', () => `="${escaped(new URL('../', directory).href)}`)
      .replace('<head>', () => `<head><meta name="wheelhouse-address" content="${escaped(url.href)}">`)
}

/** A host without CORS fails both requests, and serves the page. */
async function markupAt(directory: string): Promise<string> {
  // Some CDNs answer with a listing of the directory.
  return (await widgetPage(directory, /html/)) ? '' : widgetPage(`${directory}frame.txt`, /^/)
}

/** '' unless the response is the widget's page, with a matching content type. */
async function widgetPage(url: string, type: RegExp): Promise<string> {
  try {
    const response = await fetch(url, { credentials: 'omit' })
    const text = response.ok && type.test(response.headers.get('content-type') ?? '') ? await response.text() : ''
    return text.includes('name="wheelhouse-files"') ? text : ''
  } catch {
    return ''
  }
}

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;')
}
