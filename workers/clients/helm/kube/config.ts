// The server, credentials and namespace, from flags, the environment and kubeconfig files.

import { at, isObject, type JsonObject, listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import { type ClientConfig, inClusterConfig } from '#workers/client-go/kubeconfig.ts'
import { type KubeconfigEntry, textField, transportOf } from '#workers/client-go/transport.ts'
import { ConfigError } from '#workers/component-base/run.ts'
import { absolutePath, dirname } from '#workers/os/fs/path.ts'
import { proxyError } from '#workers/os/net/proxy-variable.ts'
import { parseYaml } from '../chart/values.ts'
import type { Context } from '../command.ts'
import { fail } from '../errors.ts'

type File = { readonly path: string; readonly config: unknown }

function filesOf({ host: { fs, env }, flags }: Context): File[] {
  const given = flags.string('kubeconfig')
  const paths = given
    ? [given]
    : (env['KUBECONFIG'] || `${env['HOME']}/.kube/config`).split(':').filter((path) => path && fs.tryStat(path))
  return paths.map((path) => ({
    path: absolutePath(fs.cwd, path),
    config: parseYaml(fs.readFile(path), `error loading config file "${path}": `)[0],
  }))
}

/** The first entry of that name, with its file paths made absolute. */
function entryOf(files: readonly File[], kind: string, name: string): KubeconfigEntry | undefined {
  for (const { path, config } of files) {
    const found = at(
      listAt(config, `${kind}s`).find((one) => stringAt(one, 'name') === name),
      kind,
    )
    if (!isObject(found)) continue
    const fields: Record<string, unknown> = { ...found }
    for (const key of ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile'])
      if (stringAt(found, key)) fields[key] = absolutePath(dirname(path), stringAt(found, key))
    return { name, fields }
  }
  return undefined
}

function contextName({ flags, host }: Context, files: readonly File[]): string {
  return (
    flags.string('kube-context') ||
    host.env['HELM_KUBECONTEXT'] ||
    (files.map(({ config }) => stringAt(config, 'current-context')).find(Boolean) ?? '')
  )
}

export function namespaceOf(context: Context): string {
  const given = context.flags.string('namespace') || context.host.env['HELM_NAMESPACE']
  if (given) return given
  const files = filesOf(context)
  return stringAt(entryOf(files, 'context', contextName(context, files))?.fields, 'namespace') || 'default'
}

export function clientConfigOf(context: Context): ClientConfig & { readonly url: string } {
  const { flags, host } = context
  const files = filesOf(context)
  const name = contextName(context, files)
  const chosen =
    entryOf(files, 'context', name)?.fields ?? (name === '' ? {} : fail(`context "${name}" does not exist`))
  const entry = (kind: string, overrides: JsonObject): KubeconfigEntry => ({
    name: stringAt(chosen, kind),
    fields: { ...entryOf(files, kind, stringAt(chosen, kind))?.fields, ...overrides },
  })
  const [authority, isInsecure] = [flags.string('kube-ca-file'), flags.bool('kube-insecure-skip-tls-verify')]
  const cluster = entry(
    'cluster',
    authority || isInsecure
      ? { 'certificate-authority': authority, 'certificate-authority-data': '', 'insecure-skip-tls-verify': isInsecure }
      : {},
  )
  const user = entry('user', flags.has('kube-token') ? { token: flags.string('kube-token'), tokenFile: '' } : {})
  const url = (flags.string('kube-apiserver') || textField(cluster, 'server') || 'http://localhost:8080').replace(
    /\/+$/,
    '',
  )
  const proxy = proxyError(host, url, { isGo: true })
  if (proxy) fail(proxy)
  const address = url.replace(/^https?:\/\//, '').replace(/^localhost\b/, '127.0.0.1')
  try {
    const config =
      files.length === 0 && host.env['KUBERNETES_SERVICE_HOST']
        ? inClusterConfig(host)
        : {
            server: address.includes(':') ? address : `${address}:443`,
            ...transportOf(url, cluster, user, (path) => host.fs.readFile(path)),
          }
    const impersonation = Object.entries({
      'impersonate-user': flags.string('kube-as-user'),
      'impersonate-group': flags.all('kube-as-group').join(','),
    })
    return {
      ...config,
      url,
      identity: { ...config.identity, ...Object.fromEntries(impersonation.filter(([, value]) => value !== '')) },
    }
  } catch (error) {
    if (error instanceof ConfigError) fail(error.message)
    throw error
  }
}
