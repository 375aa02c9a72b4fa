/** Seconds by the name of a feature. */
export type FeatureTimes = Record<string, number>

export type Application = {
  readonly manifest: string
  /** A file that holds the manifest, in a directory for scratch files. */
  readonly file: string
  /** The Service that gets the traffic. */
  readonly service: string
}

/** A built version, and the address that serves its page. */
export type Build = { readonly program: string; readonly address: string }

/** Times an interface's features. What `earlier` saves, `build` also opens. */
export type Timer = (build: Build, application: Application, earlier: Build | undefined) => Promise<FeatureTimes>
