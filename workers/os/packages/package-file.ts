// A package file names its package, as a binary names its program.
import type { Package, PackageFormat } from './package.ts'

type Identity = Pick<Package, 'name' | 'version'>

const magic = '!<arch>'

export function archiveOf({ name, version }: Identity, format: PackageFormat): string {
  return `${magic} ${format} ${name} ${version}\n`
}

/** Undefined if the text is not a package of that format. */
export function identityOf(text: string, format: PackageFormat): Identity | undefined {
  const [start, own, name = '', version = ''] = text.trim().split(' ')
  return start === magic && own === format ? { name, version } : undefined
}

/** File names leave out a version's epoch. */
export function fileNameOf({ name, version }: Identity, format: PackageFormat): string {
  const plain = version.replace(/^\d+:/, '')
  return { deb: `${name}_${plain}_amd64.deb`, rpm: `${name}-${plain}.x86_64.rpm`, apk: `${name}-${plain}.apk` }[format]
}
