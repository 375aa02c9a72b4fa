/**
 * A Web Worker of a script of ours. A frame without an origin (`sandbox="allow-scripts"`) or with another origin than the
 * script's, as on a CDN, may not start one from its URL. It starts a classic script from a blob, which imports the module
 * and then repeats the messages that arrived meanwhile.
 */
export function moduleWorker(address: string): Worker {
  const url = new URL(address, document.baseURI)
  if (url.origin === origin) return new Worker(address, { type: 'module' })
  const script = `
    const early = []
    const keep = (event) => early.push(event)
    addEventListener('message', keep)
    import(${JSON.stringify(url.href)}).then(
      () => {
        removeEventListener('message', keep)
        for (const { data, ports } of early) dispatchEvent(new MessageEvent('message', { data, ports: [...ports] }))
      },
      (error) => setTimeout(() => { throw error }),
    )`
  return new Worker(URL.createObjectURL(new Blob([script], { type: 'text/javascript' })))
}
