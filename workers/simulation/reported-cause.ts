// What a model knows about a mistake that would fail on a real cluster. It reports the facts with `host.trace.reportCause`,
// and `playground/problems/detectors/reported.ts` decides whether they explain anything.

/** Reported by a program that need not run in a pod. `subject` is the flag, URL, image, account or file at fault. */
export type CommandCause = {
  readonly type:
    | 'removed-helm-flag'
    | 'retired-software'
    | 'unchecked-schema'
    | 'partial-name-lookup'
    | 'search-domain-lookup'
    | 'assumed-chart-version'
  readonly subject: string
}

export type ReportedCause = (
  | { readonly type: 'hidden-file'; readonly file: string; readonly mountPath: string }
  /** `file` is the resolv.conf that lists `servers`, unless the Corefile itself does. */
  | { readonly type: 'dns-loop'; readonly servers: readonly string[]; readonly file: string | undefined }
  /** A database's `variable` has a password that its data directory does not. */
  | { readonly type: 'old-password'; readonly user: string; readonly variable: string }
  /** A final newline has broken a database's set-up, or is all that keeps a client's password from matching. */
  | { readonly type: 'password-newline'; readonly user: string }
  /** `coveredPath` is a mount above `directory`, which the image's own volume covers. */
  | { readonly type: 'data-not-on-volume'; readonly directory: string; readonly coveredPath: string | undefined }
  | { readonly type: 'no-database-password'; readonly variable: string }
  | { readonly type: 'data-version'; readonly written: string; readonly running: string }
  | { readonly type: 'old-data-path'; readonly running?: string }
  | { readonly type: 'cannot-switch-user'; readonly user?: number }
  /** A server's master process runs, but its workers lack the capabilities to switch to their user. */
  | { readonly type: 'cannot-start-workers' }
  /** The container's first process has exited after forking. `setting` would keep it in the foreground. */
  | { readonly type: 'daemonized'; readonly setting: string }
  /** All that keeps a database from initializing `directory`. `setting` would avoid it. */
  | { readonly type: 'lost-and-found'; readonly directory: string; readonly setting: string }
  /** etcd has a lower revision than an API server's cache has already seen. */
  | { readonly type: 'etcd-rolled-back' }
  | { readonly type: 'data-directory-owner'; readonly directory: string; readonly user: number }
  /** Where a database puts its socket or temporary files. */
  | { readonly type: 'read-only-directory'; readonly directory: string }
  | { readonly type: 'guessed-version'; readonly version: string }
  | { readonly type: 'unchecked-login' | 'unchecked-user-switch' }
  | { readonly type: 'skipped-entrypoint'; readonly server: string; readonly isFatal: boolean }
  /** A web server has refused a request for a directory that is empty. */
  | { readonly type: 'empty-host-path'; readonly directory: string }
  | { readonly type: 'unchecked-privileges'; readonly user: string }
  | { readonly type: 'ignored-init-error'; readonly error: string }
  | { readonly type: 'incomplete-init'; readonly script: string }
  | { readonly type: 'skipped-init-statement'; readonly statement: string }
  | CommandCause
) & {
  /** Set by a server that keeps running: the IP address of the client that fails instead. */
  readonly client?: string
}

export const causeTopic = 'reported-cause'

/** The trace state of `causeTopic`. `pod` is `namespace/name`, or '' outside of a pod. */
export type CauseReport = { readonly pod: string; readonly container: string; readonly cause: ReportedCause }
