// Keeps React's text current under a browser's page translation.
//
// A translator replaces text nodes with <font> elements. React would go on writing to the detached nodes, and would throw when it
// removes one or inserts before it. So an element gets its own children back as soon as React changes one of them, and the browser
// then translates the new text. Only an element that is translated at that moment differs from any other.

/** How React changes an element's children. It offers no hook before a commit, so a translated element intercepts these. */
const methods = ['appendChild', 'insertBefore', 'removeChild'] as const

/** Call it before the first render. Returns a function that stops it. */
export function followTranslation(root: Node = document.body): () => void {
  /** The children that React believes a translated element to have. */
  const originals = new WeakMap<Node, readonly Node[]>()
  const parents = new WeakMap<Node, Node>()
  const page = new MutationObserver(see)
  const texts = new MutationObserver((records) => {
    for (const { target } of records) restore(parents.get(target))
  })

  function see(records: readonly MutationRecord[]): void {
    if (records.some(({ addedNodes }) => Array.prototype.some.call(addedNodes, isTranslation))) {
      for (const [parent, children] of childrenBefore(records)) if (!originals.has(parent)) keep(parent, children)
      return
    }
    for (const { target } of records) {
      const children = originals.get(target)
      if (!children || [...target.childNodes].some(isTranslation)) continue
      // Either the reader has returned to the original language, or React has set the element's whole text.
      if (target.textContent === children.map((child) => child.textContent).join('')) restore(target)
      else forget(target)
    }
  }

  function keep(parent: Node, children: readonly Node[]): void {
    if (isTranslation(parent)) return
    originals.set(parent, children)
    for (const child of children) {
      if (child.nodeType !== Node.TEXT_NODE) continue
      parents.set(child, parent)
      texts.observe(child, { characterData: true })
    }
    for (const name of methods)
      Reflect.set(parent, name, (...nodes: readonly Node[]): unknown => {
        restore(parent)
        return Reflect.apply(parent[name], parent, nodes)
      })
  }

  function forget(parent: Node): void {
    originals.delete(parent)
    for (const name of methods) Reflect.deleteProperty(parent, name)
  }

  function restore(parent: Node | undefined): void {
    see(page.takeRecords())
    const children = parent && originals.get(parent)
    if (!parent || !children) return
    forget(parent)
    for (const child of Array.from(parent.childNodes)) if (!children.includes(child)) child.remove()
    // An element that is in its place is not moved, which would take the focus from it.
    for (const [at, child] of children.entries())
      if (parent.childNodes[at] !== child) parent.insertBefore(child, parent.childNodes[at] ?? null)
    // In one batch with the next translation, these changes would be undone with it.
    page.takeRecords()
  }

  page.observe(root, { childList: true, subtree: true })
  return () => {
    page.disconnect()
    texts.disconnect()
  }
}

/** The page has no <font> of its own. */
function isTranslation({ nodeName }: Node): boolean {
  return nodeName === 'FONT'
}

/** Undoes the records, on a copy of each target's list of children. */
function childrenBefore(records: readonly MutationRecord[]): Map<Node, Node[]> {
  const lists = new Map<Node, Node[]>()
  for (const { target, previousSibling, addedNodes, removedNodes } of records.toReversed()) {
    const children: Node[] = lists.get(target) ?? [...target.childNodes]
    const at = addedNodes[0]
      ? children.indexOf(addedNodes[0])
      : previousSibling
        ? children.indexOf(previousSibling) + 1
        : 0
    children.splice(at, addedNodes.length, ...removedNodes)
    lists.set(target, children)
  }
  return lists
}
