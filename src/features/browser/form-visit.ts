import type { Visit } from './load-page.ts'
import { resolveUrl, targetAttribute } from './prepare-html.ts'

/** The request of a submitted form, as in the HTML standard. Unlike there, a file field sends only the file's name. */
export function formVisit(form: HTMLFormElement, submitter: HTMLElement | null, pageUrl: string, base: string): Visit {
  const action = submitter?.getAttribute(targetAttribute) ?? form.getAttribute(targetAttribute)
  const url = action ? resolveUrl(action, base) : pageUrl
  const fields = [...new FormData(form, submitter)].map(([name, value]): [string, string] => [
    name,
    typeof value === 'string' ? value.replace(/\r?\n/g, '\r\n') : value.name,
  ])
  const query = new URLSearchParams(fields).toString()
  const method = submitter?.getAttribute('formmethod') ?? form.getAttribute('method')
  if (method?.toLowerCase() !== 'post') return { url: `${url.replace(/[?#].*/, '')}?${query}` }
  const encoding = form.getAttribute('enctype')?.toLowerCase()
  if (encoding === 'text/plain')
    return { url, post: { contentType: encoding, body: fields.map((field) => `${field.join('=')}\r\n`).join('') } }
  if (encoding !== 'multipart/form-data')
    return { url, post: { contentType: 'application/x-www-form-urlencoded', body: query } }
  let boundary = 'FormBoundary'
  while (query.includes(boundary)) boundary += '0'
  const parts = fields.map(
    ([name, value]) =>
      `--${boundary}\r\nContent-Disposition: form-data; name="${name.replace(/["\r\n]/g, encodeURI)}"\r\n\r\n${value}\r\n`,
  )
  return {
    url,
    post: { contentType: `${encoding}; boundary=${boundary}`, body: `${parts.join('')}--${boundary}--\r\n` },
  }
}
