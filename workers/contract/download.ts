// Real downloads: what the simulation asks of its host, and gets back. See docs/internet.md.

export type DownloadRequest = {
  /** What would be fetched. */
  readonly url: string
  /** What the program asked for; `k8s.io/examples` differs from `url`. */
  readonly requestedUrl: string
  readonly machine: string
  readonly program: string
  readonly isFromContainer: boolean
  /** The simulation has an equivalent, so the user is not prompted. */
  readonly hasEquivalent: boolean
  /** The run has a copy, which the program gets if the download fails. */
  readonly isRefetch?: boolean
}

/** A number is the HTTP status. These values are part of the recording format. */
export type DownloadFailure =
  | 'blocked'
  | 'offline'
  | 'timeout'
  | 'too-large'
  | 'redirect'
  | 'private'
  | 'failed'
  | 'limit'
  /** The user has denied a refetch. */
  | 'denied'
  /** The CLI has no `--allow-download` for the host, or for the named one that it redirects to. */
  | 'not-allowed'
  | `redirect:${string}`
  | `${number}`

/** Undefined: not allowed, or canceled. */
export type DownloadResult = { readonly bytes: Uint8Array } | { readonly failure: DownloadFailure } | undefined

export type Consent = 'once' | 'site' | 'denied'

/** Virtual time stands still during these calls. */
export type Downloader = {
  /** Without it, `fetch` is called for every URL and decides itself. */
  ask?(request: DownloadRequest): Promise<Consent>
  /** False once the user has withdrawn the consent for a site. */
  isStillAllowed?(site: string): Promise<boolean>
  fetch(url: string): Promise<DownloadResult>
}
