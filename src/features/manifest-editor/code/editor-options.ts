import { isMotionReduced } from '#src/state/preferences.ts'
import type { monaco } from './monaco.ts'

export function editorOptions(): monaco.editor.IStandaloneEditorConstructionOptions {
  const wordsFont = getComputedStyle(document.documentElement).getPropertyValue('--font-words')
  return {
    model: null,
    theme: 'wheelhouse',
    // A page cannot detect a screen reader. Without this mode, one gets only 500 characters around a caret that never moves.
    accessibilitySupport: 'on',
    // Screen readers know a textarea better than Chromium's EditContext.
    editContext: false,
    automaticLayout: true,
    fontFamily: getComputedStyle(document.documentElement).getPropertyValue('--font-code'),
    codeLensFontFamily: wordsFont,
    inlayHints: { fontFamily: wordsFont, padding: true, maximumLength: 0 },
    fontLigatures: false,
    lineNumbersMinChars: 3,
    lineDecorationsWidth: 14,
    glyphMargin: false,
    folding: true,
    padding: { top: 10, bottom: 10 },
    minimap: { enabled: false },
    stickyScroll: { enabled: false },
    scrollBeyondLastLine: false,
    // A gliding caret lays out and paints the page in each frame, so it does not glide while the user types.
    cursorSmoothCaretAnimation: isMotionReduced() ? 'off' : 'explicit',
    cursorBlinking: isMotionReduced() ? 'solid' : 'smooth',
    renderLineHighlight: 'line',
    renderFinalNewline: 'on',
    roundedSelection: true,
    overviewRulerLanes: 2,
    fixedOverflowWidgets: true,
    wordBasedSuggestions: 'off',
    acceptSuggestionOnEnter: 'smart',
    quickSuggestions: { other: true, comments: false, strings: true },
    suggest: { showWords: false, preview: false, showStatusBar: false },
    hover: { delay: 350, above: false },
    tabSize: 2,
    detectIndentation: false,
    scrollbar: { verticalScrollbarSize: 10, horizontalScrollbarSize: 10, useShadows: false },
  }
}

/** Lenses and hints are a little smaller than the text. */
export function fontSizes(fontSize: number): monaco.editor.IEditorOptions {
  const small = Math.round(fontSize * 0.9)
  return { fontSize, codeLensFontSize: small, inlayHints: { fontSize: small } }
}
