// scripts/guest/build-guest.mjs writes the modules of this directory.

/** QuickJS as WebAssembly, in base64. */
export const binary: string
/** The index of the import `trackRejection` in its function table. */
export const trackerIndex: number
/** The standard library: CommonJS texts by name, deflated, in base64. */
export const units: Readonly<Record<string, string>>
