export type BundledPackage = {
  readonly name: string
  /** Absent for an adapter, which has the package's API but not its code. */
  readonly version?: string
  /** The range of major versions that it is installed for. */
  readonly majors: readonly [first: number, last?: number]
  readonly unit: string
  readonly dependencies: Readonly<Record<string, string>>
}

/** Of two entries with one name, the newer is first. */
export const catalog: readonly BundledPackage[]
