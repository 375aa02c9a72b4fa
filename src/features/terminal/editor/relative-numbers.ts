import type { Extension } from '@codemirror/state'
import { GutterMarker, gutter } from '@codemirror/view'

class NumberMarker extends GutterMarker {
  readonly #value: number

  constructor(value: number) {
    super()
    this.#value = value
  }

  override toDOM(): Node {
    return document.createTextNode(`${this.#value}`)
  }
}

/** Vim's `relativenumber`: each line's distance from the cursor. With `number`, the cursor's line shows its own number. */
export function relativeNumbers(showsCurrent: boolean): Extension {
  return gutter({
    class: 'cm-lineNumbers',
    lineMarker({ state: { doc, selection } }, { from }) {
      const current = doc.lineAt(selection.main.head).number
      const distance = Math.abs(doc.lineAt(from).number - current)
      return new NumberMarker(distance === 0 && showsCurrent ? current : distance)
    },
    lineMarkerChange: ({ selectionSet }) => selectionSet,
    initialSpacer: ({ state }) => new NumberMarker(state.doc.lines),
  })
}
