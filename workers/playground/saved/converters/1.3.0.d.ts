// The module beside this file is unpacked during set-up. scripts/freeze.mjs builds it.
import type { Converter } from '#workers/contract/converter.ts'

export const converter: Converter
