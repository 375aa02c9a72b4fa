// Helm's directories, from flags and the environment.
import type { Context } from './command.ts'

export function helmHome({ host: { env } }: Context, kind: 'CACHE' | 'CONFIG' | 'DATA'): string {
  const fallback = { CACHE: '.cache', CONFIG: '.config', DATA: '.local/share' }[kind]
  return env[`HELM_${kind}_HOME`] || `${env[`XDG_${kind}_HOME`] || `${env['HOME'] ?? ''}/${fallback}`}/helm`
}

export function repositoryConfigPath(context: Context): string {
  return (
    context.flags.string('repository-config') ||
    context.host.env['HELM_REPOSITORY_CONFIG'] ||
    `${helmHome(context, 'CONFIG')}/repositories.yaml`
  )
}

export function repositoryCachePath(context: Context): string {
  return (
    context.flags.string('repository-cache') ||
    context.host.env['HELM_REPOSITORY_CACHE'] ||
    `${helmHome(context, 'CACHE')}/repository`
  )
}
