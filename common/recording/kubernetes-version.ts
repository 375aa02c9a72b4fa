// The simulated release of Kubernetes. Every layer may import it. workers/apis/README.md has the checklist for changing it.

export const simulatedMinor = 37
export const simulatedVersion = `1.${simulatedMinor}` as const
/** The patch release of every preset. Saved runs boot from their presets, so it never changes. */
export const presetPatch = 2
export const simulatedRelease = `v${simulatedVersion}.${presetPatch}` as const

/** The version of a saved topology that names none. It is part of the recording format, and never changes. */
export const unrecordedVersion = '1.36'

/** The minor releases that a preset cluster can start at. Saved runs name them, so none is ever removed. */
export const presetMinors = [simulatedVersion, '1.36', '1.35', '1.34', '1.33'] as const
