// Moves a lazy feature's style sheet into its script, which saves a request and a file: an export may have only 1,000.
// Only chunks that no other imports statically are changed. Their styles come last anyway, so the cascade keeps its order.
import type { Plugin } from 'vite'

export function inlineLazyStyles(): Plugin {
  return {
    name: 'wheelhouse-inline-lazy-styles',
    apply: 'build',
    // After Vite has written the style sheets, and before it lists them for preloading.
    enforce: 'post',
    // A cached script of a build without this plugin must not stand in for one that has its styles.
    augmentChunkHash: () => 'inline-styles',
    generateBundle(_, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk')
      const imported = new Set(chunks.flatMap(({ imports }) => imports))
      const uses = chunks.flatMap(({ viteMetadata }) => [...(viteMetadata?.importedCss ?? [])])
      for (const chunk of chunks) {
        const [name = '', ...others] = chunk.viteMetadata?.importedCss ?? []
        const sheet = bundle[name]
        const isOnlyUse = others.length === 0 && uses.indexOf(name) === uses.lastIndexOf(name)
        if (chunk.isEntry || imported.has(chunk.fileName) || !isOnlyUse || sheet?.type !== 'asset') continue
        const css = Buffer.from(sheet.source).toString()
        // A URL is relative to its style sheet.
        if (css.includes('url(')) continue
        chunk.code = `document.head.appendChild(document.createElement("style")).textContent=${JSON.stringify(css)};${chunk.code}`
        chunk.viteMetadata?.importedCss.delete(name)
        delete bundle[name]
      }
    },
  }
}
