// An entry of the registry's lists of images. Sizes and layer counts are approximate. A comment beside an entry names the repository of
// its Dockerfile. Without one, the command and ports describe only the model, and nothing is claimed about the real image.

export type KnownImage = {
  /** `docker.io/library/nginx`. */
  readonly repository: string
  readonly megabytes: number
  /** Compressed size of images whose tag holds this word: `alpine`. */
  readonly smaller?: Readonly<Record<string, number>>
  readonly layers: number
  readonly entrypoint?: readonly string[]
  readonly cmd?: readonly string[]
  readonly workingDir?: string
  readonly env?: readonly string[]
  readonly ports?: readonly string[]
  /** Its `VOLUME` directories. */
  readonly volumes?: readonly string[]
  /** The user in the image's configuration, if not root: a UID or a name. */
  readonly user?: string
  readonly labels?: Readonly<Record<string, string>>
  /** The official image whose tags it shares. An official image gets its own from official-tags.json. */
  readonly tagsOf?: string
  /** What replaces the fields above, which saved runs of 1.0.0 and earlier still get. See version.ts for `known`. */
  forVersion?(known: string): Partial<KnownImage>
  /** The version that its program reports. */
  readonly version?: string
  /** Set by the registry, for the tag that it serves. */
  readonly knownVersion?: string
  /** Non-version tags; `latest` is implied. */
  readonly tags?: readonly string[]
  /** If set, no other tag exists. */
  readonly onlyTags?: readonly string[]
  /** First and last version that exist, as dotted numbers; a leading `v` is allowed. Absent: any version. */
  readonly versions?: readonly [string, string]
  /** The newest release of each line, the latest first. A tag stands for the first that it is a prefix of. */
  readonly releases?: readonly string[]
  /** Tags that stand for another line than the latest: `{ stable: '1.28' }`. */
  readonly aliases?: Readonly<Record<string, string>>
  /** The environment variable that holds the version. */
  readonly versionVariable?: string
  /** What may follow a version or a named tag after a dash: `alpine`. */
  readonly variants?: readonly string[]
}
