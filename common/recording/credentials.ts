// Recognizes what looks like a password, a token or a key. It decides only what is ticked or warned of, and never what is listed.

const credentialNames =
  /(^|\/)(\.env(\.(?!example$|sample$|template$|dist$)[\w.-]+)?|\.envrc|[._]netrc|\.git-credentials|\.pgpass|\.pypirc|\.aws\/credentials|\.docker\/config\.json|[^/]+\.(p12|pfx|jks|keystore|tfstate))$/
const tokens =
  /\b(AKIA[A-Z\d]{16}|gh[pousr]_\w{36}|github_pat_\w{22}|glpat-[\w-]{20}|dckr_pat_[\w-]{20}|xox[abp]-[\w-]{10}|npm_\w{36})|_authToken=[^$\s]|"private_key": *"-----/
const passwordArguments =
  /\blogin\b.*\s-p|--([\w-]+-)?(password|token)\b|\bcreate\s+secret\b.*--from-literal|:\/\/[^\s/:]+:[^\s/@]+@|\bAuthorization:|\bcurl\b.*\s(-u|--user)\s|(password|passwd|token|secret|api_?key)=[^\s$]/i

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
  return passwordArguments.test(line) || tokens.test(line) || isKeyFile(line) || hasSecretValue(line)
}
