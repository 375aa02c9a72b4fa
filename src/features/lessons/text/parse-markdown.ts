import DOMPurify from 'dompurify'
import { marked } from 'marked'
import { type CodeBlock, replaceCodeBlocks } from '#common/lesson/code-blocks.ts'

/** In `fragment`, each code block is a `span` whose `data-block` is its index in `blocks`. */
type ParsedMarkdown = { readonly fragment: DocumentFragment; readonly blocks: readonly CodeBlock[] }

const policy = {
  ALLOWED_TAGS: (
    'a b blockquote br code dd del details div dl dt em h1 h2 h3 h4 h5 h6 hr i img kbd li mark ol p pre s span ' +
    'strong sub summary sup table tbody td th thead tr u ul'
  ).split(' '),
  ALLOWED_ATTR: ['href', 'src', 'alt', 'start', 'colspan', 'rowspan', 'data-block'],
  ALLOW_DATA_ATTR: false,
  RETURN_DOM_FRAGMENT: true as const,
}

/** A lesson's Markdown as sanitized DOM. */
export function parseMarkdown(source: string, isInline = false): ParsedMarkdown {
  const blocks: CodeBlock[] = []
  const markdown = replaceCodeBlocks(
    source,
    (block, indent) => `${indent}<span data-block="${blocks.push(block) - 1}"></span>`,
  )
  const html = isInline ? marked.parseInline(markdown, { async: false }) : marked.parse(markdown, { async: false })
  return { fragment: DOMPurify.sanitize(html, policy) ?? new DocumentFragment(), blocks }
}
