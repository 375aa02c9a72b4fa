// Replaces a value unless it is known to be harmless. An address, a list of flags, JSON and a file of settings are replaced part
// by part, so that the hosts in them stay. Any other text is replaced whole, because its pieces would say something about it.
import { decodeText } from '#common/recording/secrets.ts'
import { encodeBase64 } from '#workers/apimachinery/base64.ts'
import { parseJson } from '#workers/apimachinery/json-value.ts'
import { addressVariable } from '#workers/well-known/named-hosts.ts'
import { type HarmlessValues, isWordLike } from './harmless-values.ts'

/** Stands for all comments, in the lists of what is replaced and of what goes as written. */
export const comments = '#'

/** `sample01` is a recognized credential. No placeholder looks like a host, and that of a number is a number. */
export const placeholders = /sample\d{2,6}|hidden_\d+|\b9000\d{4}\b/g
const wholePlaceholder = new RegExp(
  String.raw`^(?:(?:-----BEGIN [A-Z ]+-----\s*)?(?:\d{6}\.)?(?:${placeholders.source})[Ax=]*(?:\s*-----END [A-Z ]+-----)?)$`,
)
const url = /^((?:[a-z][a-z\d+]{0,15}:){1,3}\/\/)?(?:([^:]*)(?::(.*))?@)?([^/?;@\s]*)([/?;]\S*)?$/
const word = /(?:\$\(\w+\)|\$\{\w+\}|[^\s,;"'<>{}[\]()|])+/g
const settingLine = /^(\s*(?:- +|export +)?)(?:(["']?)([^\s:="']+)\2(\s*(?:=(?!=)|:(?=\s|$))\s*))?(.*?)\s*$/
const base64 = /^(?:[A-Za-z\d+/]{4})+(?:[A-Za-z\d+/]{4}|[A-Za-z\d+/]{3}=|[A-Za-z\d+/]{2}==)$/

export type Substitution = {
  /** Whether it goes although it is not harmless. */
  isKept(value: string): boolean
  placeholderOf(value: string): string
}

export class ValueReplacer {
  readonly #harmless: HarmlessValues
  readonly #substitution: Substitution

  constructor(harmless: HarmlessValues, substitution: Substitution) {
    this.#harmless = harmless
    this.#substitution = substitution
  }

  /** The whitespace around the value stays, because it may be the mistake that is being shown. */
  replace(text: string, key = ''): string {
    const value = text.trim()
    if (this.#goes(value) || (addressVariable.test(key) && this.#harmless.hasHost(value))) return text
    return text.replace(value, () => this.#inParts(value) ?? this.#substitution.placeholderOf(value))
  }

  /** A file of settings keeps its keys and its structure. */
  replaceLines(text: string): string {
    return text.replace(/^.*\S.*$/gm, (line) => {
      if (/^\s*(?:[#;]|\/\/)/.test(line)) return this.comment(line)
      if (isWordLike(/^\s*\[(.*)\]\s*$/.exec(line)?.[1] ?? '')) return line
      const [, start = '', quote = '', key = '', mark = '', rest = ''] = settingLine.exec(line) ?? []
      if (key && !isWordLike(key)) return start + this.replace(line.slice(start.length))
      const [, open = '', value = '', close = ''] = /^(["']?)(.*?)(\1[,;]?)$/.exec(rest) ?? ['', '', rest]
      return start + (key && quote + key + quote + mark) + open + this.replace(value, key) + close
    })
  }

  comment(text: string): string {
    if (this.#substitution.isKept(comments) || this.#harmless.has(text.trim())) return text
    this.#substitution.placeholderOf(comments)
    return ''
  }

  #goes(value: string): boolean {
    return wholePlaceholder.test(value) || this.#harmless.has(value) || this.#substitution.isKept(value)
  }

  #inParts(value: string): string | undefined {
    const json = /^[{[]/.test(value) ? parseJson(value) : undefined
    if (json !== undefined) return this.#inJson(json, value)
    if (value.includes('\n')) return this.replaceLines(value)
    const decoded = base64.test(value) ? decodeText(value) : ''
    if (/^[\s -~]+$/.test(decoded)) return encodeBase64(this.#inLogin(decoded))
    const address = this.#inAddress(value)
    if (address !== undefined) return address
    const parts = value.match(word) ?? []
    const isList = /^--?[A-Za-z][\w.:+-]*(?:=| |$)/.test(value) || this.#harmless.mentionsHost(value)
    if (parts.length > 1 && (isList || parts.every((part) => this.#goes(part))))
      return value.replace(word, (part) => this.#inSetting(part))
    return isList && value.includes('=') ? this.#inSetting(value) : undefined
  }

  #inJson(json: unknown, text: string): string {
    const replaceLeaf = (key: string, leaf: unknown): unknown => {
      if (typeof leaf === 'number') return Number(this.replace(String(leaf)))
      return typeof leaf === 'string' ? this.replace(leaf, key) : leaf
    }
    const indent = text.includes('\n') ? 2 : 0
    const replaced = JSON.stringify(json, replaceLeaf, indent)
    return replaced === JSON.stringify(json, null, indent) ? text : replaced
  }

  /** A registry's login stays one. */
  #inLogin(text: string): string {
    const [, user, password = ''] = /^([\w.@-]+):(?!\/\/)(\S+)$/.exec(text) ?? []
    return user === undefined ? this.replace(text) : `${this.replace(user)}:${this.replace(password)}`
  }

  #inAddress(value: string): string | undefined {
    const [, scheme = '', user, password, hosts = '', path = ''] = url.exec(value) ?? []
    const names = hosts.split(',').map((host) => host.replace(/:(?:\d{1,5}|\$\(\w+\))$/, ''))
    // Without a scheme, `word:1234` may as well be a user and a PIN.
    const isLocal = /^(?:localhost|[\d.]*):\d{1,5}(?:\/|$)/.test(value)
    if (!scheme && (hosts === value.replace(/[:,]/g, '') || /[=;]/.test(hosts))) return undefined
    if (!scheme && !isLocal && !this.#harmless.mentionsHost(hosts)) return undefined
    const isInCluster = (name: string): boolean =>
      scheme !== '' && isWordLike(name) && /^[^.]*$|\.svc(?:\.cluster\.local)?$/.test(name)
    const replaced = hosts.split(',').map((host, at) => {
      const name = names[at] ?? ''
      const goes = this.#goes(name) || this.#harmless.hasHost(name) || isInCluster(name)
      return goes ? host : this.#substitution.placeholderOf(name) + host.slice(name.length)
    })
    const login = [user, password].flatMap((part) => (part === undefined ? [] : this.replace(part))).join(':')
    const rest = this.#goes(path) ? path : path.replace(/[^/?&;#]+/g, (part) => this.#inSetting(part))
    return `${scheme}${user === undefined ? '' : `${login}@`}${replaced.join()}${rest}`
  }

  /** A word such as `key=value` or `key:`, or only a value. */
  #inSetting(text: string): string {
    const [, head = '', key = '', value = ''] = /^(-{0,2}([^=:]+)(?:=(?!=)|:$))(.*)$/.exec(text) ?? []
    if (isWordLike(key)) return head + this.replace(value, key)
    return this.#goes(text) ? text : (this.#inAddress(text) ?? this.#substitution.placeholderOf(text))
  }
}
