import type { Theme } from '../../state/preferences.ts'
import type { PictureScript } from '../../state/views/picture-mode.ts'

/** The page is laid out at `width / scale` by `height / scale`, so that a larger picture has larger text too. */
export type PictureSize = { readonly width: number; readonly height: number; readonly scale: number }

export const pictureSizes = {
  small: { width: 800, height: 450, scale: 1 },
  medium: { width: 1280, height: 720, scale: 1.25 },
  large: { width: 1920, height: 1080, scale: 1.5 },
} as const satisfies Record<string, PictureSize>

/** What is left out stays as it is on the screen. */
export type PictureOptions = {
  readonly view?: string
  readonly size?: PictureSize
  readonly theme?: Theme
  readonly script?: PictureScript
}
