// The views that are pure functions of their model, and so need no browser.

import type { Drawing, DrawingOptions } from '../../common/drawing/drawing.ts'
import { drawFile } from '../../common/drawing/kit/draw-file.tsx'
import { drawPath } from '../../common/drawing/path/draw-path.ts'
import { drawSequence } from '../../common/drawing/sequence/draw-sequence.ts'
import type { Parts } from '../../common/lesson/parts.ts'
import { stepsIn } from '../../common/wording/steps/table.ts'
import { closeParts } from '../../src/features/views/sequence/close-parts.ts'
import { layOutStorage } from '../../src/features/views/storage/lay-out-storage.ts'
import { storageScene } from '../../src/features/views/storage/storage-scene.ts'
import { storageSentence } from '../../src/features/views/storage/storage-sentence.ts'
import { diagramText } from '../../src/i18n/core/diagram.ts'
import { stepsText } from '../../src/i18n/explain/steps.ts'
import { kitText } from '../../src/i18n/explain/views/kit.ts'
import { storageText } from '../../src/i18n/explain/views/storage.ts'
import type { ViewModels, ViewType } from '../../workers/contract/view-models/view-result.ts'

/** `atMs` is the figure's end point. */
export type DrawView<Model> = (model: Model, options: DrawingOptions, atMs: number, parts?: Parts) => Drawing

/** Enough for every shape at its largest. */
const fileHeight = 600

export const drawnViews: { readonly [Type in ViewType]?: DrawView<ViewModels[Type]> } = {
  path: (model, options, atMs) =>
    drawPath(
      { ...model, entries: model.entries.filter((one) => one.atMs <= atMs) },
      options,
      stepsIn(options.language),
    ),
  storage: (model, options) => {
    const text = { ...kitText[options.language], ...storageText[options.language] }
    const roots = [...new Set(model.pods.map(({ pod }) => pod.root))]
    const { reasons } = diagramText[options.language]
    const scene = storageScene(model, text, ({ root, why }) => ({
      hue: roots.indexOf(root),
      reason: why && reasons[why],
    }))
    return drawFile(
      layOutStorage(scene, { width: options.width, height: fileHeight }),
      storageSentence(model, text),
      options,
    )
  },
  sequence: (whole, options, atMs, parts) => {
    const rows = whole.rows.filter((row) => row.atMs <= atMs)
    const { model, sentences } = closeParts({ ...whole, rows }, stepsText[options.language], parts)
    return drawSequence(model, options, sentences)
  },
}
