// The minor releases of Kubernetes that can be installed.

/** The newest patch of each minor release that can be installed. */
export const newestPatches: Readonly<Record<number, number>> = {
  18: 20,
  19: 16,
  20: 15,
  21: 14,
  22: 17,
  23: 17,
  24: 17,
  25: 16,
  26: 15,
  27: 16,
  28: 15,
  29: 15,
  30: 14,
  31: 14,
  32: 11,
  33: 7,
  34: 6,
  35: 5,
  36: 4,
  37: 4,
  38: 0,
}

/** Newest first. */
export const simulatedMinors: readonly number[] = Object.keys(newestPatches).map(Number).reverse()
