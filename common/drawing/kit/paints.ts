// Every color of the kit is a variable of the page. A file gets a theme's values in `drawFile`.
import { type Color, tokens } from '../colors.ts'
import type { Tone } from '../scene/scene.ts'

export const color = (name: Color): string => `var(--${name})`

export const toneColors: Readonly<Record<Tone, Color>> = {
  works: 'success',
  waits: 'warning',
  fails: 'danger',
  ended: 'ink-3',
}
export const softColors: Readonly<Record<Tone, Color>> = {
  works: 'success-soft',
  waits: 'warning-soft',
  fails: 'danger-soft',
  ended: 'sunken',
}

/** The workloads' colors that are light in both themes. */
const lightHues: readonly number[] = [1, 3, 5, 7, 8, 9]

/** A workload's color, and that of text on it. */
export function hueColors(hue: number | undefined): { readonly fill: Color; readonly ink: Color } {
  const name = `owner-${hue}`
  if (hue === undefined || !(name in tokens)) return { fill: 'ink-3', ink: 'card' }
  return { fill: name as Color, ink: lightHues.includes(hue) ? 'cargo-ink' : 'hull-ink' }
}

type Outline = { fill: string; stroke: string; strokeWidth: number; strokeLinejoin: 'round'; strokeDasharray?: string }

export function solid(fill: Color | undefined, stroke: Color, strokeWidth = 1.5): Outline {
  return { fill: fill ? color(fill) : 'none', stroke: color(stroke), strokeWidth, strokeLinejoin: 'round' }
}

/** Dashed means absent, and nothing else. */
export function absent(tone: Tone = 'ended'): Outline {
  return { ...solid(undefined, toneColors[tone]), strokeDasharray: '6 4' }
}

export const dotted = { ...solid(undefined, 'reference', 2), strokeDasharray: '0.1 5', strokeLinecap: 'round' } as const
