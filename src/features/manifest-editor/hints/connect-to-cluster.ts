// Connects an editor to the cluster: hints and errors in the text, the cursor's object on the diagram, and the selection's document.
import { drafts } from '#src/bridge/commands.ts'
import { draftHintsText } from '#src/i18n/panels/draft-hints.ts'
import { textOf } from '#src/i18n/text.ts'
import { currentCluster, onRecompute } from '#src/state/cluster/cluster-store.ts'
import { useConnection } from '#src/state/cluster/connection.ts'
import { editYaml, useEditor } from '#src/state/input/editor.ts'
import { can, onModeChange } from '#src/state/mode/use-can.ts'
import { setSpotlight, useSpotlight } from '#src/state/narration/spotlight.ts'
import { usePreferences } from '#src/state/preferences.ts'
import { useSelection } from '#src/state/views/selection.ts'
import { nextFrame } from '#src/ui/next-frame.ts'
import type { DocumentFacts, DraftFacts, DraftQuery, OpenDrafts } from '#workers/contract/drafts.ts'
import { monaco } from '../code/monaco.ts'
import { markErrors } from '../errors/mark-errors.ts'
import { FactSource, noFacts } from './fact-source.ts'
import { onClusterJump } from './on-cluster-jump.ts'
import { registerProviders } from './providers.ts'
import { maskStaleLenses } from './stale-lenses.ts'
import { addWhatIfButton } from './what-if-button.ts'
import { wordStatus } from './word-facts.ts'
import './hints.css'

type EditorFiles = {
  read(): OpenDrafts
  select?(id: string): void
  onFacts?(facts: DraftFacts): void
  /** Also reveals the object that was selected before the editor loaded. */
  readonly revealsAtStart?: boolean
}

/** Returns the function that disconnects it. */
export function connectToCluster(editor: monaco.editor.IStandaloneCodeEditor, files: EditorFiles): () => void {
  const changes = new monaco.Emitter<never>()
  const ask = async (extra?: Pick<DraftQuery, 'completeAt'>): Promise<DraftFacts> =>
    isWithheld() || editor.getModel()?.getLanguageId() !== 'yaml'
      ? noFacts
      : await drafts({ ...files.read(), ...extra })
  // Later, because Monaco only listens again once it has drawn the answer that it is waiting for.
  const redraw = (): void => void setTimeout(() => changes.fire(undefined as never))
  const lenses = maskStaleLenses(editor.getContainerDomNode())
  const errors = markErrors(editor)
  const whatIf = addWhatIfButton(editor)
  const showStatuses = (documents: readonly DocumentFacts[] | undefined): void => {
    lenses.setCurrent(documents?.map(({ status }) => wordStatus(status, textOf(draftHintsText)).title) ?? [])
    errors.setVerdicts(documents)
  }
  const invalidate = (delayMs?: number): void => {
    source.textChanged(delayMs)
    showStatuses(undefined)
    whatIf.show(undefined)
  }
  const source = new FactSource(ask, (facts) => {
    // During a replay, the cluster that answers is not the one that Apply will act on.
    const { phase } = useConnection.getState().connection
    if (phase === 'live' || phase === 'restored') showStatuses(facts.documents)
    else if (phase === 'failed') showStatuses([])
    files.onFacts?.(facts)
    redraw()
    // A story keeps the spotlight until the cursor moves.
    if (!useSpotlight.getState().isDimmed) void highlight()
    void offerWhatIf()
  })
  const highlight = async (): Promise<void> => {
    // The cursor is painted first, and then the diagram follows it.
    await nextFrame()
    const { documents, fields } = await source.current()
    if (!editor.hasTextFocus()) return
    const cursor = editor.getPosition()?.lineNumber ?? 0
    const around = [...documents, ...fields].findLast(({ line, endLine }) => line <= cursor && cursor <= endLine)
    setSpotlight('editor', (usePreferences.getState().hasEditorHints && around?.targets) || [])
  }
  const offerWhatIf = async (): Promise<void> => {
    const { variables } = await source.current()
    whatIf.show(variables?.find(({ line }) => line === editor.getPosition()?.lineNumber))
  }
  const revealed = editor.createDecorationsCollection()
  let revealedTop = 0
  const scrollToRevealed = (): void => {
    const range = revealed.getRange(0)
    if (range) scrollTo(editor, range.startLineNumber)
    revealedTop = editor.getScrollTop()
  }
  const revealSelection = async (): Promise<void> => {
    const { target } = useSelection.getState()
    revealed.clear()
    if (target?.type !== 'object') return
    const [model, version, hadFocus] = [editor.getModel(), editor.getModel()?.getVersionId(), editor.hasTextFocus()]
    const { places } = await source.current()
    // The user has moved on meanwhile.
    if (model && (model !== editor.getModel() || version !== model.getVersionId())) return
    if (editor.hasTextFocus() && !hadFocus) return
    const place = places[target.uid] ?? places[currentCluster().objects.get(target.uid)?.root ?? '']
    if (!place || useSelection.getState().target !== target) return
    files.select?.(place.file)
    const range = new monaco.Range(place.line, 1, place.line + 1, 1)
    revealed.set([{ range, options: { isWholeLine: true, className: 'editor-revealed' } }])
    scrollToRevealed()
  }
  let settings = ''
  const followSettings = (): void => {
    const { hasEditorHints, language } = usePreferences.getState()
    const next = [hasEditorHints, language, isWithheld()].join()
    if (next === settings) return
    settings = next
    const isOn = hasEditorHints && !isWithheld()
    invalidate(0)
    editor.updateOptions({ codeLens: isOn, inlayHints: { enabled: isOn ? 'on' : 'off' } })
  }
  const disposables = [
    changes,
    lenses,
    errors,
    whatIf,
    source,
    ...registerProviders(editor, {
      onChange: changes.event,
      facts: () => source.current(),
      completions: async (line, column) =>
        (await ask({ completeAt: { line, column } }).catch(() => noFacts)).completions,
      open(definition) {
        if ('uid' in definition) return editYaml(definition.uid)
        files.select?.(definition.file)
        editor.setPosition({ lineNumber: definition.line, column: 1 })
        scrollTo(editor, definition.line)
      },
    }),
    editor.onDidChangeModelContent(() => invalidate()),
    editor.onDidChangeModel(() => invalidate(0)),
    editor.onDidChangeModelLanguage(() => invalidate(0)),
    editor.onDidChangeCursorPosition(() => void Promise.all([highlight(), offerWhatIf()])),
    editor.onDidFocusEditorText(() => {
      revealed.clear()
      void highlight()
    }),
    // A panel that opens below the editor changes how far the text can scroll.
    editor.onDidLayoutChange(() => {
      if (!editor.hasTextFocus() && editor.getScrollTop() === revealedTop) scrollToRevealed()
    }),
    editor.onDidBlurEditorText(() => {
      void nextFrame().then(() => editor.hasTextFocus() || setSpotlight('editor', []))
      // Monaco cancels a pending update of the lenses on blur.
      redraw()
    }),
  ]
  const stops = [
    onClusterJump(invalidate),
    onRecompute(() => source.clusterChanged()),
    useEditor.subscribe(({ names }, before) => names.length !== before.names.length && source.clusterChanged()),
    usePreferences.subscribe(followSettings),
    onModeChange(followSettings),
    useSelection.subscribe(({ target }, before) => target !== before.target && void revealSelection()),
  ]
  followSettings()
  if (files.revealsAtStart) void revealSelection()
  return () => {
    for (const stop of stops) stop()
    for (const disposable of disposables) disposable.dispose()
    setSpotlight('editor', [])
  }
}

/** Puts a document's first line at the top, below its lens. */
export function scrollTo(editor: monaco.editor.ICodeEditor, line: number): void {
  editor.setScrollPosition({ scrollTop: editor.getTopForLineNumber(line - 1), scrollLeft: 0 })
}

/** In an exam, and while a fact could answer a lesson's prediction or give away its fault. */
function isWithheld(): boolean {
  return !can('seeEditorHints')
}
