// What clients and the simulated internet agree on. See docs/internet.md.

/** The public name servers. Machines use the first. */
export const publicNameServers = ['8.8.8.8', '8.8.4.4', '1.1.1.1', '1.0.0.1', '9.9.9.9'] as const
export const registryAddress = '203.0.113.10'
/** Every web site is served here. */
export const webAddress = '203.0.113.11'

/** A response header whose value clients print on standard error, even when they are told to be quiet. */
export const noticeHeader = 'x-simulation-notice'

/** A request header that says who asks: `container`, or `package-manager`, whose downloads are always simulated. */
export const clientHeader = 'x-simulation-client'
/** Lists the catalog. It resolves wherever the public name servers can be reached. */
export const indexHost = 'wheelhouse.internal'

export function outsideNotice(url: string, reason = ''): string {
  return `${url} is outside this simulation${reason && `, and ${reason}`}. To bring a file in, open it in your browser and paste it into 'vi FILE', or download it and drop it on the manifest editor. 'curl ${indexHost}' lists the available URLs.`
}

/** The notice for a URL whose host did not resolve, unless the name looks like a mistyped local one. */
export function unknownHostNotice(url: string): string | undefined {
  const [, name = ''] = /^(?:\w+:\/\/)?(?:[^@/]*@)?([^/:?#]*)/.exec(url) ?? []
  return /\.(com|org|net|dev|edu|gov|app|cloud|info|xyz|tech|site|page|run|[a-z]{2})$/i.test(name)
    ? outsideNotice(url)
    : undefined
}

/** The response to `GET REPOSITORY/git-upload-pack?ref=REF`. Unlike git's protocol: one revision, as JSON. */
export type GitSnapshot = {
  readonly defaultBranch: string
  /** By relative path. A file that starts with `#!` is executable. */
  readonly files: Readonly<Record<string, string>>
}
