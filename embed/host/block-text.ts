/**
 * The lines of a code block as they are laid out, without line numbers. Highlighters end a line with a newline, a <br>, a
 * block-level element, or several of these. `innerText` would not do: it ignores the layout once the block is hidden.
 */
export function blockText(pre: Element): string {
  const code = pre.querySelector('code') ?? pre
  let text = ''
  let isAfterBlock = false
  const endLine = (): void => {
    if (text !== '' && !text.endsWith('\n')) text += '\n'
  }
  const write = (part: string): void => {
    if (isAfterBlock && !part.startsWith('\n')) endLine()
    isAfterBlock = false
    text += part
  }
  // Prism's React renderer gives an empty line both a newline and a <br>.
  const hasBreaks = code.querySelector('br') !== null
  const read = (node: Node, isInRow: boolean): void => {
    if (node instanceof Text) return write(hasBreaks ? node.data.replaceAll('\n', '') : node.data)
    if (!(node instanceof Element)) return
    if (node.nodeName === 'BR') return write('\n')
    const { display, flexDirection, userSelect } = getComputedStyle(node)
    const isDecoration = node.matches('[aria-hidden=true]') || (userSelect === 'none' && isSelectable)
    if (isDecoration && /^ *\d+ *$/.test(node.textContent ?? '')) return
    const isBlock = !isInRow && /^(block|flex|grid|list-item|table-row)$/.test(display)
    if (isBlock) endLine()
    for (const child of node.childNodes) read(child, display.endsWith('flex') && flexDirection === 'row')
    isAfterBlock ||= isBlock
  }
  const isSelectable = getComputedStyle(code).userSelect !== 'none'
  read(code, false)
  return text
}
