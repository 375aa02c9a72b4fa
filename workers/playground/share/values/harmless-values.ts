// Decides whether a value gives nothing away. Only the value counts, and never the name of its field: a credential can have any name.
import { termPattern } from '#common/recording/secrets.ts'

/** What a cluster and its files say anyway. */
export type PublicTexts = {
  /** The fields that are no values: names, labels, images, paths and the API's enumerations. */
  readonly names: ReadonlySet<string>
  /** The values of our own samples and add-ons. */
  readonly samples: ReadonlySet<string>
  readonly services: ReadonlySet<string>
  /** The words of the cluster's problems and warnings. A mistaken host is among them. */
  readonly reported: ReadonlySet<string>
}

const words = new Set(
  `true false yes no on off null none enabled disabled auto always never all any default
  trace debug info notice warn warning error fatal verbose json yaml text console stdout stderr
  dev development local staging prod production testing utc gmt utf-8 utf8 utf8mb4 c.utf-8 en_us.utf-8
  http https grpc tcp udp tls dns env file memory host hostname server address addr endpoint port localhost svc cluster api
  get head post put patch delete options
  root trust md5 scram-sha-256 disable allow prefer require master primary replica standalone
  clusterip nodeport loadbalancer ifnotpresent recreate rollingupdate readwriteonce readwritemany
  run start serve runserver manage.py flask uvicorn gunicorn sleep infinity`.split(/\s+/),
)
/** A longer number may be a PIN, unless it is round. */
const number = String.raw`-?(?:\d{1,5}(?:\.\d{1,3}){0,2}|\d{1,3}0{3,12})`
const quantity = new RegExp(`^(?:v?${number}|(?:${number}(?:[kmgt]i?b?|[nuµm]?s|[bdhw%]))+)$`, 'i')
const privateAddress = String.raw`(?:0\.0|10\.\d+|127\.\d+|172\.(?:1[6-9]|2\d|3[01])|192\.168)\.\d+\.\d+`
const forms = [
  quantity,
  new RegExp(String.raw`^${privateAddress}(?:/\d\d?|-${privateAddress})?$`),
  /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-][\d:]+)$/,
  /^(?:[\d*?,/-]{1,12} ){4,5}[\d*?,/-]{1,12}$/,
  /^(?:\$\(\w+\)|\$\{\w+\}|\$[A-Z_]+|[^\p{L}\p{N}]{0,3})$/u,
  /^-(?:[A-Za-z]{1,3}-?|[a-z][a-z.-]{0,40}|-[a-z][a-z\d._-]{0,60}|X(?:ms|mx|ss)\d+[kmgKMG])$/,
  /^(?:\s*-----BEGIN (CERTIFICATE|[A-Z ]*PUBLIC KEY)-----[^-]+-----END \1-----)+$/,
]
const systemPath = /^\/(?:app|bin|data|dev|etc|home|mnt|opt|proc|run|srv|tmp|usr|var)(?:\/|$)/

/** Whether a text is written like the name of a setting, a host or a file, and not like a generated key. */
export function isWordLike(text: string): boolean {
  return /^[A-Za-z_./][\w./[\]-]{0,99}$/.test(text) && !/\d[a-z]/i.test(text.replace(/k8s|log4j/gi, ''))
}

export class HarmlessValues {
  readonly #texts: PublicTexts
  readonly #allNames: string

  constructor(texts: PublicTexts) {
    this.#texts = texts
    this.#allNames = [...texts.names].join('\n').replace(/[-_]/g, ' $& ')
  }

  has(value: string): boolean {
    return (
      words.has(value.toLowerCase()) ||
      this.#texts.samples.has(value) ||
      forms.some((form) => form.test(value)) ||
      (/^\d+$/.test(value) && Number.isInteger(Math.log2(Number(value)))) ||
      this.#isName(value) ||
      this.#isPath(value) ||
      (value.includes('.') && this.#isClusterHost(value))
    )
  }

  /** For a text that stands where a host does. A mistaken one has to stay, or its problem would change. */
  hasHost(host: string): boolean {
    return this.#texts.reported.has(host) || this.has(host)
  }

  /** Whether a text names a Service or a reported host, so that a call may depend on a part of it. */
  mentionsHost(text: string): boolean {
    const { services, reported } = this.#texts
    const hosts = text.match(/(?<=^|[\s,;"'=@(]|\/\/)[a-z][a-z\d.-]*(?=$|[\s,;"':/)])/g) ?? []
    return hosts.some(
      (host) =>
        host.split('.', 2).some((label) => services.has(label)) || (reported.has(host) && text.includes(`${host}:`)),
    )
  }

  /** A part of a name counts, since to replace it everywhere would rename objects. */
  #isName(value: string): boolean {
    if (this.#texts.names.has(value)) return true
    const term = value.replace(/[-_]/g, ' $& ')
    return (
      /^[A-Za-z/]\S{2,}$/.test(value) && this.#allNames.includes(term) && termPattern([term], '').test(this.#allNames)
    )
  }

  #isPath(value: string): boolean {
    const directories = [...value.matchAll(/(?<=.)\//g)].map(({ index }) => value.slice(0, index))
    return (
      value.startsWith('/') &&
      isWordLike(value) &&
      (systemPath.test(value) || directories.some((one) => this.#texts.names.has(one)))
    )
  }

  /** Such as `db-2.db.shop.svc` and `$(POD).db`, also for a member that does not exist yet. */
  #isClusterHost(host: string): boolean {
    const labels = host.replace(/\.$/, '').split('.')
    return (
      labels.some((label) => this.#texts.services.has(label)) &&
      labels.every((label) => this.has(label.replace(/-(?:\d{1,3}|\$\(\w+\))$/, '')))
    )
  }
}
