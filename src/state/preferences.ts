// User preferences, stored in localStorage if it is available.

import { create } from 'zustand'
import { detectLanguage, type Language } from '../i18n/language.ts'
import { readLocal, updateLocal } from './storage/local-json.ts'
import { useMedia } from './use-media.ts'

export type Theme = 'light' | 'dark'
/** The level of detail of explanations: plain language, every message, or the Kubernetes functions involved. */
export type Depth = 'beginner' | 'practitioner' | 'source'
export type Preferences = {
  readonly theme: Theme | 'system'
  readonly language: Language
  /** Whether Korean text uses 마스터 instead of 컨트롤 플레인. */
  readonly saysMaster: boolean
  readonly motion: 'full' | 'reduced' | 'system'
  readonly contrast: 'normal' | 'high' | 'system'
  /** The scale of everything except the diagram, for use on a projector. */
  readonly scale: number
  readonly depth: Depth
  /** Text sizes in px. */
  readonly editorSize: number
  readonly terminalSize: number
  /** Whether a character without Ctrl or ⌘ can be a shortcut. */
  readonly hasSingleKeys: boolean
  /** The editor shows what the cluster says about the text. */
  readonly hasEditorHints: boolean
  /** Auto speed plays every step of every story, and not only what is new. */
  readonly explainsAll: boolean
}

const key = 'wheelhouse.preferences'
export const textSizes = { min: 10, max: 32 }
export const scales: readonly number[] = [1, 1.25, 1.5, 2]

export const usePreferences = create<Preferences>(() => read())

export function setPreference(change: Partial<Preferences>): void {
  usePreferences.setState(change)
  updateLocal(key, (stored) => ({ ...(stored as object), ...change }))
}

/** The effective theme. */
export function useTheme(): Theme {
  const theme = usePreferences((preferences) => preferences.theme)
  return themeOf(theme, useMedia(darkSystem))
}

export function currentTheme(): Theme {
  return themeOf(usePreferences.getState().theme, matchMedia(darkSystem).matches)
}

/** Whether high contrast is on, by preference or by system setting. */
export function useIsContrastHigh(): boolean {
  const contrast = usePreferences((preferences) => preferences.contrast)
  const isWanted = useMedia('(prefers-contrast: more)')
  return contrast === 'system' ? isWanted : contrast === 'high'
}

/** A key that changes whenever the color tokens do, so that canvases know to read them again. */
export function useColouring(): string {
  return `${useTheme()} ${useIsContrastHigh() ? 'high' : 'normal'}`
}

export function isMotionReduced(): boolean {
  const { motion } = usePreferences.getState()
  if (motion !== 'system') return motion === 'reduced'
  reducedMotion ??= matchMedia('(prefers-reduced-motion: reduce)')
  return reducedMotion.matches
}

/** Cached, because it is read for every animation frame. */
let reducedMotion: MediaQueryList | undefined

const darkSystem = '(prefers-color-scheme: dark)'

function themeOf(chosen: Preferences['theme'], isSystemDark: boolean): Theme {
  if (chosen !== 'system') return chosen
  return isSystemDark ? 'dark' : 'light'
}

function read(): Preferences {
  const defaults: Preferences = {
    theme: 'system',
    language: detectLanguage(typeof navigator === 'undefined' ? [] : navigator.languages),
    saysMaster: false,
    motion: 'system',
    contrast: 'system',
    scale: 1,
    depth: 'beginner',
    editorSize: 13,
    terminalSize: 13,
    hasSingleKeys: true,
    hasEditorHints: true,
    explainsAll: false,
  }
  return sane({ ...defaults, ...(readLocal(key) as Partial<Preferences>) }, defaults)
}

/** Replaces invalid stored values with the defaults. */
function sane(read: Preferences, defaults: Preferences): Preferences {
  return {
    theme: ['light', 'dark', 'system'].includes(read.theme) ? read.theme : defaults.theme,
    language: ['en', 'ko'].includes(read.language) ? read.language : defaults.language,
    saysMaster: read.saysMaster === true,
    motion: ['full', 'reduced', 'system'].includes(read.motion) ? read.motion : defaults.motion,
    contrast: ['normal', 'high', 'system'].includes(read.contrast) ? read.contrast : defaults.contrast,
    scale: scales.includes(read.scale) ? read.scale : defaults.scale,
    depth: ['beginner', 'practitioner', 'source'].includes(read.depth) ? read.depth : defaults.depth,
    editorSize: isTextSize(read.editorSize) ? read.editorSize : defaults.editorSize,
    terminalSize: isTextSize(read.terminalSize) ? read.terminalSize : defaults.terminalSize,
    hasSingleKeys: read.hasSingleKeys !== false,
    hasEditorHints: read.hasEditorHints !== false,
    explainsAll: read.explainsAll === true,
  }
}

function isTextSize(size: number): boolean {
  return Number.isInteger(size) && size >= textSizes.min && size <= textSizes.max
}

/** Applies to this page only, and is not stored. */
export function overrideAppearance(appearance: Partial<Pick<Preferences, 'theme' | 'language'>>): void {
  usePreferences.setState(appearance)
}
