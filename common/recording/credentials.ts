// Recognizes what looks like a password, a token or a key. It decides what is ticked, warned of or masked, and never what is listed.
import { cacheByText } from '../../workers/simulation/cache-by-text.ts'
import {
  credentialName,
  insertedSpans,
  listItems,
  nestedSpans,
  resultSpans,
  type Span,
  secretDataSpans,
  spanOf,
} from './credential-fields.ts'

/** Stands for a secret. An ellipsis stands for omitted text. */
export const maskText = '••••'

/** A mask remembers this many results, because the timeline and the views ask for each command again, even a pasted manifest. */
export const maxMaskedTexts = 2000

const credentialNames =
  /(^|\/)(\.env(\.(?!example$|sample$|template$|dist$)[\w.-]+)?|\.envrc|[._]netrc|\.git-credentials|\.pgpass|\.pypirc|\.aws\/credentials|\.docker\/config\.json|[^/]+\.(p12|pfx|jks|keystore|tfstate))$/
const vendorToken = String.raw`\b(?:AKIA[A-Z\d]{16}|AIza[\w-]{35}|gh[pousr]_\w{36,}|github_pat_\w{22,}|(?:glpat-|dckr_pat_|sk_live_)[\w-]{20,}|xox[abp]-[\w-]{10,}|npm_\w{36,}|sk-(?:proj|ant)-[\w-]{20,}|SG\.[\w-]{22}\.[\w-]{43})`
const tokens = new RegExp(String.raw`${vendorToken}|_authToken=[^$\s]|"private_key": *"-----`)
const passwordArguments =
  /\blogin\b.*\s-p|--([\w-]+-)?(password|token)\b|\bsecret\s+generic\b.*--from-literal|:\/\/[^\s/:]+:[^\s/@]+@|\bAuthorization:|\bcurl\b.*\s(-u|--user)\s|(password|passwd|token|secret|api_?key)=[^\s$]/i

/** A literal word of a shell. A variable or a command substitution gives nothing away. */
const word = String.raw`('[^'\n]+'|"[^"$\n][^"\n]*"|[^\s'"$&;|<>(){},\\\x60-](?:(?!,[\w.]+=|\\n)[^\s'"&;|)\x60])*)`
const command = String.raw`[^\n|;&]{0,300}?`
/** Ends the first group. The string's quotes may be escaped for a shell, as in the argument of `psql -c`. */
const quoted = String.raw`('\\''|'"'"'|\\?['"]))(?!\s|\2|\$[{(]?\w+[})]?\2)((?:\2\2|(?!\2).)+)(?=\2)`
const redisClient = String.raw`\b(?:redis|valkey)-cli\b`
/** A value in YAML or JSON that is no flag and no reference to a variable. */
const scalar = String.raw`(?!["']?(?:(?:true|false|null|yes|no)\b|\$[({]|\{\{))('[^'\n]+'|"[^"\n]+"|[^\s'"|>{[][^\s,}\]]*)`
const variableName = String.raw`\bname"?: *["']?[\w.-]{0,80}${credentialName}["']?`
/** What follows the word `password` in a declaration of a column or a variable, or in a message. */
const typeOrStatus = String.raw`(?:n?(?:var)?char\w*|\w*text|\w*blob|bytea|(?:var)?binary|uuid|str(?:ing)?|[a-z]+ed|[a-z]+ing|incorrect|invalid|mismatch|reset)`
/** The first group is what comes before the value, and the last the value. */
const credentialForms = [
  String.raw`((?:^[ \t]*|\b(?:user|role|set|with|login)\s[^\n;]{0,200}?)\bpassword(?:\s+for\s+\S+\s*=\s*|\s*\(|\s+E?|\s*=\s*N)${quoted}`,
  String.raw`(\b(?:user|role)\s+\S+\s+identified\s+by\s+)(?!(?:password|random|values)\b)(\w[^\s;'"]*)`,
  String.raw`(\bidentified\s+(?:(?:with|via)\s+\S+\s+)?(?:by|as|using)\s+(?:password\s*\(?)?${quoted}`,
  // In `PASSWORD :'name'`, psql reads a variable.
  String.raw`((?:${credentialName}|\bpwd)(?! :')(?:\\?['"])? *(?::|=>|= | =) *${quoted}`,
  // A constant or a default, as in define('DB_PASSWORD', 'VALUE').
  String.raw`(\(['"][\w.-]{0,80}${credentialName}['"], *${quoted}`,
  String.raw`(\.(?:auth|changeUserPassword)\([^,()\n]+, *${quoted}`,
  String.raw`(\b(?:requirepass|masterauth|sentinel +auth-pass +\S+|sentinel-pass) +)${word}`,
  String.raw`(--(?:requirepass|masterauth|password|token)['"]?(?:, *|\s+- +)(?!['"]?-))${scalar}(?=\s*(?:[,\]]|$))`,
  String.raw`((?:^(?:hello \d )?|${redisClient}${command}\s)auth (?:[\w.-]+ )?)${word}(?=['"]? *(?:$|[|;&>]))`,
  String.raw`(['"]auth (?:[\w.-]+ )?)([^\s'"$\\]+)(?=[^\n|]{0,300}\|${command}(?:${redisClient}|\bnc\b))`,
  String.raw`((?:\bacl setuser |^[ \t]*user \S+ (?=(?:\S+ )*?(?:on|off)\b))[^\n>]{1,300}>)([^\s'"$]+)`,
  String.raw`(\bmysqladmin\b${command}\spassword +)${word}`,
  `(${credentialName}=)${word}`,
  // In a connection string. Elsewhere, PWD is the working directory.
  String.raw`(\w=[^\n;=]{1,200}; ?pwd=)${word}`,
  // A variable's default, in a shell or in Spring.
  String.raw`(\$\{[\w.-]{0,80}${credentialName}(?::?[-=]|:(?![-=?+]|\d{1,2}[:}])))([^\s'"$}][^\n}]*)(?=\})`,
  // A setting without an equals sign, as in Fluent Bit, Mosquitto, a .netrc and Java's properties.
  String.raw`(^[ \t]*(?:\w{1,80}_)?passw(?:or)?d[ \t]+)(?!${typeOrStatus}[ \t\r]*$)("[^"$\n]+"|\w[^\s,;()]*)(?=[ \t\r]*$)`,
  String.raw`(\bmachine +\S+ +login +\S+ +password +)([^\s'"$]+)`,
  String.raw`(^[ \t]*[\w-]{1,80}\.[\w.-]{0,80}${credentialName}:)(\w\S*)(?=[ \t\r]*$)`,
  String.raw`((['"])[\w.-]{0,80}${credentialName}=)([^\s'"$][^\n'"=&;\\]*)(?=\2)`,
  String.raw`(${variableName}(?:,\s*|\s+)"?value"?: *)${scalar}`,
  String.raw`(- value: *)(?=\S+\s+${variableName}[ \t\r]*$)${scalar}`,
  String.raw`(^[ \t]*(?:ENV +[\w.-]{0,80}${credentialName} +|[\w.-]{0,80}${credentialName} += *))${scalar}(?=[ \t\r]*$)`,
  String.raw`(<[\w.-]{0,80}${credentialName}>)([^\s<$][^\n<]*)(?=</)`,
  // A name and its value, in the three forms of XML and in Keycloak's JSON.
  String.raw`(\s(?:name|key)=["'][\w.:-]{0,80}${credentialName}["']\s+value=${quoted}`,
  String.raw`((?:\s(?:name|key)=["'][\w.-]{0,80}${credentialName}["']>|${credentialName}</name>\s*<value>))([^\s<$][^\n<]*)(?=</)`,
  String.raw`(\btype"?: *"?password"?,?\s*"?value"?: *)${scalar}`,
  // A password that only its position identifies: a .pgpass, HAProxy, Oracle's URL and clients.
  String.raw`(^[ \t]*(?:[a-z][\w.-]*|[\d.]{7,15}|\*):(?:\d{4,5}|\*):[a-z_*][\w-]*:[a-z_*][\w.@-]*:)([^\s$]\S*)(?=[ \t\r]*$)`,
  String.raw`(\b(?:stats +auth +[^\s:]+:|insecure-password +))${word}`,
  String.raw`(\bjdbc:oracle:\w+:\w+/)([^\s@$]+)(?=@)`,
  String.raw`(\bmc +(?:alias +set|config +host +add)(?: +[^\s{]+){3} +)${word}`,
  String.raw`(\brabbitmqctl\b${command}\s(?:add_user|change_password|authenticate_user) +\S+ +)${word}`,
  String.raw`(\s--(?:[\w-]+-)?(?:password|token|api-key|client-secret|certificate-key)[ =] *)${word}`,
  String.raw`(\b(?:login|mongosh)\b${command}\s-p[ =]?)${word}`,
  String.raw`(\b(?:mysql\w*|mariadb)\s(?:${command}\s)?-p)${word}`,
  String.raw`(${redisClient}${command}\s(?:-a|--pass) +)${word}`,
  String.raw`(\b(?:curl|etcdctl)\b${command}\s(?:-u|--user)[ =]['"]?[^\s:]+:)([^\s'"$][^\s'"]*)`,
  String.raw`(\b(?:echo +(?:-[ne]+ +)?|printf +(?:['"]?%s(?:\\n)?['"]? +)?))${word}(?= *\|(?:${command}--password-stdin| *(?:(?:openssl +)?base64|htpasswd)\b))`,
  String.raw`(\bbase64\b${command}<<< *)${word}`,
  // The host follows the last @, because people forget to encode one in a password.
  String.raw`(://[^\s/:]*:)((?!\$)(?:(?!\$[({])[^\s/@])+(?:@[^\s/@'",;?]*)*)(?=@)`,
  // The data source name of Go's MySQL driver, which has no scheme.
  String.raw`((?<![\w.-])[\w.-]{1,80}:)([^\s'"$:][^\s'"]{0,200})(?=@(?:tcp|unix)\()`,
  // URLs that are credentials themselves: a key in place of the user, as in Sentry's, and a chat's webhook.
  String.raw`(\bhttps?://)(\w{20,})(?=@)`,
  String.raw`(\b(?:hooks\.slack\.com/services/\w+/\w+|discord(?:app)?\.com/api/webhooks/\d+)/)([\w-]+)`,
  String.raw`(\bAuthorization["']?(?:,?\s+"?value"?:|,"value":|:| ) *["']?(?:Bearer|Basic) +)([^\s'"$}]+)`,
  String.raw`(\b(?:X-[\w-]{0,40}(?:Key|Token)|Private-Token): *)([^\s'"$]+)(?=['"])`,
  String.raw`([_-]header +[\w-]{0,80}${credentialName} +)${word}`,
  String.raw`(^[ \t]*(?:- )?[\w.-]{0,80}${credentialName}: +)(?![$<{[|>&*#'"])(\S+)(?=[ \t\r]*$| +#)`,
  String.raw`(^([ \t]*)[\w.-]{0,80}${credentialName}: +[|>][-+]?\r?\n)(\2 +\S.*(?:\n\2 +\S.*)*)`,
  String.raw`([{,] *[\w.-]{0,80}${credentialName}: +)${scalar}(?= *[,}])`,
].map((source) => new RegExp(source, 'gim'))
/** Forms in which case matters. */
const exactForms = [
  `()(${vendorToken})`,
  String.raw`(\bhtpasswd\s+(?=(?:-\w+\s+(?:\d+\s+)?)*-\w*b)[^\n|;&>]{0,300}\s)${word}(?= *(?:$|[|;&>)]))`,
  String.raw`(\bsqlcmd\b${command}\s-P *)${word}`,
  // A password's hash, from which a weak password can be recovered: bcrypt, crypt(3), Argon2, SHA-1 and PostgreSQL's SCRAM.
  String.raw`()(\$2[abxy]\$\d\d\$[\w./]{53}|\$(?:apr1|[156])\$[\w./=-]{1,20}\$[\w./$]{22,}|\$argon2\w+\$[\w=,$+/]{30,}|\{S?SHA\}[\w+/=]{28,}|SCRAM-SHA-256\$\d+:[\w+/=$:]{30,})`,
  // PgBouncer's userlist.txt.
  String.raw`(^[ \t]*"[a-z_][\w.@-]*" +")([^\s"$]+)(?="[ \t\r]*$)`,
  // A JWT, such as a service account's token, and a bootstrap token.
  String.raw`()(\beyJ[\w-]{8,}\.[\w-]+(?:\.[\w-]+)?)`,
  String.raw`()(?<![\w./-])([a-z\d]{6}\.(?=[a-z]*\d)[a-z\d]{16})(?![\w/-]|\.\w)`,
  // A private key, of which `head` or `tail` may print only one end.
  String.raw`(-----BEGIN [A-Z ]*PRIVATE KEY-----(?:\\n)?)((?:[\s\w+/=:,]|\\n|-(?!-))+?)(?=(?:\\n)?-----END|$(?![\s\S]))`,
  String.raw`()(?<![A-Za-z\d+/=]\s{0,40})((?:^[ \t]*[A-Za-z\d+/=]+\r?\n)+)(?=[ \t]*-----END [A-Z ]*PRIVATE KEY)`,
  // A lowercase `secret` mostly names a Secret, so its value counts only if no object could have that name.
  String.raw`(\bsecret"?(?:: +|=)["']?)(?=[a-z\d.-]*[A-Z_+=!@#])([\w+/=!@#.-]{8,})`,
  // A user and a password in one variable, as in NEO4J_AUTH=neo4j/VALUE.
  String.raw`([A-Z\d]_AUTH(?:=|"?: *|"?,?\s+"?value"?: *)["']?[\w.-]+[/:])(?!\d{1,5}\b)([^\s'"$/][^\s'",}]*)`,
  String.raw`(\bSECRET(?:=|: +|"?,?\s+"?value"?: *))${word}`,
].map((source) => new RegExp(source, 'gm'))
const secretLiteral = new RegExp(
  String.raw`(--from-literal[ =](?:'[\w.-]+=(?=[^\n']*')|"[\w.-]+=(?!\$)|[\w.-]+=))(?:(?<='[\w.-]+=)([^\n']+)|(?<="[\w.-]+=)([^\n"]+)|${word})`,
  'g',
)
/** Stands where a credential could, but is none: a flag, a placeholder, a variable or the path of a file. */
const noCredential =
  /^(|[01]|yes|no|true|false|null|redacted|data\+omitted|[*•….]+|<.*>|\$[({]?\w+[)}]?|\$\(.*\)|\{\{.*|(~|\.|\/(etc|run|var|home|root|tmp|opt|mnt))\/[\w./-]+)$/i

/** Where a text has credentials, by their form or by the name of their field. Spans are in no order, and may overlap. */
export function credentialSpans(text: string): Span[] {
  const listed = listItems(text).flatMap((items) => {
    const spans = argumentSpans(items.map(({ from, to }) => text.slice(from, to)))
    return items.flatMap((item, at) => spans[at]?.map((span) => shifted(span, item.from)) ?? [])
  })
  return [...writtenSpans(text), ...listed]
}

/** Where each argument has credentials, if the list is read as one command. A list without a flag is no command. */
export function argumentSpans(args: readonly string[]): Span[][] {
  return args.some((arg) => /^--?[a-z]/i.test(arg)) ? spansInParts(args) : []
}

/** Where each of these texts has credentials, if they are read as one, with spaces between them. */
export function spansInParts(parts: readonly string[]): Span[][] {
  const spans = writtenSpans(parts.join(' '))
  let offset = 0
  return parts.map(({ length }) => {
    const own = spans.map((span) => shifted(span, -offset)).filter(({ from, to }) => from >= 0 && to <= length)
    offset += length + 1
    // A value that starts a part is all of it, even if it has spaces.
    return own.map((span) => (span.from === 0 ? { ...span, to: length } : span))
  })
}

function shifted(span: Span, offset: number): Span {
  return { ...span, from: span.from + offset, to: span.to + offset }
}

function writtenSpans(text: string): Span[] {
  const spanIn = (match: RegExpExecArray): Span =>
    spanOf(match[0].slice(match[1]?.length), match.index + (match[1]?.length ?? 0))
  const literals = /\bsecret\s+generic\b/.test(text) ? [...text.matchAll(secretLiteral)] : []
  return [
    ...[...credentialForms, ...exactForms].flatMap((form) => [...text.matchAll(form)].map(spanIn)),
    ...literals.map((match) => ({ ...spanIn(match), secretKey: /([\w.-]+)=$/.exec(match[1] ?? '')?.[1] ?? '' })),
    ...secretDataSpans(text),
    ...nestedSpans(text),
    ...insertedSpans(text),
    ...resultSpans(text),
  ].filter(({ from, to }) => !noCredential.test(text.slice(from, to)))
}

/** The passwords, tokens and keys that a command or a file gives as literals. */
export function credentialValues(text: string): string[] {
  return credentialSpans(text).map(({ from, to }) => text.slice(from, to))
}

/** The text with the mask in place of each of those values. */
export const withoutCredentials: (text: string) => string = cacheByText(
  (text) => maskSpans(text, credentialSpans(text)),
  maxMaskedTexts,
)

/** Every line keeps its number. */
export function maskSpans(text: string, spans: readonly Span[]): string {
  return replaceSpans(text, spans, (value, { isCell }) =>
    isCell ? maskText.padEnd(value.length) : maskText + value.replace(/[^\n]+/g, ''),
  )
}

/** Spans that overlap count as one, with the properties of the first. */
export function replaceSpans(
  text: string,
  spans: readonly Span[],
  replace: (value: string, span: Span) => string,
): string {
  const merged: Span[] = []
  for (const span of spans.toSorted((a, b) => a.from - b.from || b.to - a.to)) {
    const last = merged.at(-1)
    if (last && span.from < last.to) merged[merged.length - 1] = { ...last, to: Math.max(last.to, span.to) }
    else merged.push(span)
  }
  const parts = merged.map(
    (span, at) => text.slice(merged[at - 1]?.to ?? 0, span.from) + replace(text.slice(span.from, span.to), span),
  )
  return parts.join('') + text.slice(merged.at(-1)?.to ?? 0)
}

/** The files that a command makes a Secret of, relative to the home or the working directory. */
export function secretSources(line: string): string[] {
  const commands = line.replaceAll('\\\n', ' ').match(/\bsecret\s+(?:generic|docker-registry|tls)\b[^\n|;&]*/g) ?? []
  return commands
    .flatMap((one) => [...one.matchAll(/\s--(?:from-file|from-env-file|key)[ =](?:\S+=)?(\S+)/g)])
    .map(([, path = '']) => path.replace(/['"]/g, '').replace(/^(\$HOME|\$\{HOME\}|~|\.)\//, ''))
    .filter((path) => /^[\w./-]+$/.test(path) && path !== '/dev/stdin')
}

/** A kubeconfig or a private key. A key inside a manifest is indented, and does not count. */
export function isKeyFile(text: string): boolean {
  const isKubeconfig =
    (/^kind: Config\r?$/m.test(text) && /^(clusters|users):/m.test(text)) || /^\{\s*"kind": "Config"/.test(text)
  return isKubeconfig || /^-----BEGIN [A-Z ]*PRIVATE KEY-----/m.test(text)
}

export function isCredentialFile(name: string, text: string): boolean {
  return credentialNames.test(name) || isKeyFile(text) || tokens.test(text)
}

/** A Secret or a setting with a password. A project needs such a file, so it is copied, and only sharing warns of it. */
export function hasSecretValue(text: string): boolean {
  const isSecret = /^kind: Secret\r?$/m.test(text) && /^(data|stringData):/m.test(text) && !text.includes('{{')
  return isSecret || /(password|passwd|api_?key)["']?(: +|=|\r?\n +value: +)["']?(?!(true|false|null)\b)\w/i.test(text)
}

export function hasCredentialArgument(line: string): boolean {
  return (
    passwordArguments.test(line) ||
    credentialValues(line).length > 0 ||
    tokens.test(line) ||
    isKeyFile(line) ||
    hasSecretValue(line)
  )
}
