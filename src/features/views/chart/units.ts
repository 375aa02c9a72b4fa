import type { ChartText } from '#src/i18n/explain/views/chart.ts'

export const mebibyte = 2 ** 20

/** With one decimal below ten. */
export function countText(count: number): string {
  return count.toLocaleString('en-US', { maximumFractionDigits: count < 10 ? 1 : 0 })
}

export function latencyText(ms: number): string {
  return ms >= 999.5 ? `${countText(ms / 1000)} s` : `${countText(ms)} ms`
}

export function cpuText(millis: number): string {
  return `${Math.round(millis)}m`
}

export function memoryText(bytes: number): string {
  return bytes >= 2 ** 31 ? `${countText(bytes / 2 ** 30)}Gi` : `${Math.round(bytes / mebibyte)}Mi`
}

export function durationText(ms: number, text: ChartText): string {
  const seconds = Math.round(ms / 1000)
  return text.duration(Math.floor(seconds / 60), seconds % 60)
}
