// Which real URLs may be fetched. The simulation applies this before it asks, and every front end again before it connects.
import { limits } from '../recording/limits.ts'

/** As base64, this many bytes fill one input. */
export const maxDownloadBytes: number = (limits.inputLength / 4) * 3

export const examplesPrefix = 'https://raw.githubusercontent.com/kubernetes/website/main/content/'

/**
 * Stricter than a URL parser, so that no parser can read another host into it: no user, port, backslash or non-ASCII text.
 * The last label is alphabetic, which rules out every spelling of an IP address.
 */
const httpsUrl = /^https:\/\/((?:[a-z0-9](?:[a-z0-9-]*[a-z0-9])?\.)+[a-z]{2,})\/[!-"$-[\]-~]*$/
const localSuffix =
  /\.(localhost|local|localdomain|internal|intranet|private|lan|home|corp|arpa|svc|test|invalid|onion)$/
/** Public DNS services that resolve to loopback, or to an address that is written in the name. */
const wildcardDns = /(^|\.)((nip|sslip|xip)\.io|(localtest|lvh|traefik)\.me|localhost\.direct|local\.gd|vcap\.me)$/

/** The host of a URL that may be fetched, or else undefined. */
export function publicHostOf(url: string): string | undefined {
  const host = url.length <= limits.urlLength ? httpsUrl.exec(url)?.[1] : undefined
  return host === undefined || localSuffix.test(host) || wildcardDns.test(host) ? undefined : host
}

/** Whether a host can mean another machine in the simulation than in the user's network: an address, a short or a reserved name. */
export function isLocalHost(host: string): boolean {
  return publicHostOf(`https://${host}/`) === undefined || /(^|\.)example(\.(com|net|org))?$/.test(host)
}

/** Where a browser can read the same file: unlike kubernetes.io and github.com, this host allows cross-origin requests. */
export function sourceUrlOf(url: string): string {
  return url
    .replace(
      /^https?:\/\/(?:www\.)?(?:k8s|kubernetes)\.io\/(?:([a-z]{2}(?:-[a-z]{2})?)\/)?examples\/(?!.*(?:\.|%2e){2})/i,
      (_, language: string = 'en') => `${examplesPrefix}${language}/examples/`,
    )
    .replace(/^https:\/\/github\.com\/([^/]+\/[^/]+)\/raw\//, 'https://raw.githubusercontent.com/$1/')
}

/** `ref` is '' for the default branch. */
export type Clone = { readonly repository: string; readonly ref: string }

/** The hosts that a clone's files come from. */
export const cloneHosts: readonly string[] = ['api.github.com', 'raw.githubusercontent.com']

/** What the simulation's git asks for with this URL, if that is a repository on GitHub. */
export function cloneOf(url: string): Clone | undefined {
  const [, repository, ref = ''] =
    /^https:\/\/github\.com\/([\w-]+\/(?!\.+(?:git)?\/)[\w.-]+?)(?:\.git)?\/git-upload-pack\?ref=((?:[\w.-]|%2[BF]|%40)*)$/.exec(
      url,
    ) ?? []
  return repository === undefined ? undefined : { repository, ref: decodeURIComponent(ref) }
}
