// Offers What if beside the value under the cursor, and in the editor's context menu.
import { draftHintsText } from '#src/i18n/panels/draft-hints.ts'
import { textOf } from '#src/i18n/text.ts'
import { can } from '#src/state/mode/use-can.ts'
import { openExperiment } from '#src/state/views/experiment-query.ts'
import type { VariableLine } from '#workers/contract/drafts.ts'
import { monaco } from '../code/monaco.ts'

type WhatIfButton = monaco.IDisposable & { show(field: VariableLine | undefined): void }

export function addWhatIfButton(editor: monaco.editor.IStandaloneCodeEditor): WhatIfButton {
  let shown: VariableLine | undefined
  const open = (): void => shown && openExperiment({ uid: shown.uid, path: shown.path })
  const button = Object.assign(document.createElement('button'), {
    type: 'button',
    className: 'editor-what-if',
    onclick: open,
  })
  const widget: monaco.editor.IContentWidget = {
    suppressMouseDown: true,
    getId: () => 'what-if',
    getDomNode: () => button,
    getPosition: () =>
      shown
        ? {
            position: { lineNumber: shown.line, column: Number.MAX_SAFE_INTEGER },
            positionAffinity: monaco.editor.PositionAffinity.RightOfInjectedText,
            preference: [monaco.editor.ContentWidgetPositionPreference.EXACT],
          }
        : null,
  }
  const isOffered = editor.createContextKey<boolean>('hasVariable', false)
  const action = editor.addAction({
    id: 'what-if',
    label: textOf(draftHintsText).whatIf,
    precondition: 'hasVariable',
    keybindings: [monaco.KeyMod.Alt | monaco.KeyCode.Enter],
    contextMenuGroupId: 'navigation',
    run: open,
  })
  editor.addContentWidget(widget)
  return {
    show(field) {
      shown = can('experiment') ? field : undefined
      button.textContent = textOf(draftHintsText).whatIf
      isOffered.set(shown !== undefined)
      editor.layoutContentWidget(widget)
    },
    dispose() {
      action.dispose()
      editor.removeContentWidget(widget)
    },
  }
}
