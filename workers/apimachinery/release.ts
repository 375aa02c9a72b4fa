// Which release of Kubernetes a program is of. Its binary says so: what apt has installed on a machine, or what an image holds;
// a machine as it was set up has the first.

const firstRelease = 'v1.36.2'
/** What is simulated is one minor release; this is its newest patch. */
export const newestRelease = 'v1.36.4'

type Files = { readText(path: string): string | undefined }

export function releaseOf(disk: Files, binary: string): string {
  return /v\d+\.\d+\.\d+\S*/.exec(disk.readText(binaryPath(binary)) ?? '')?.[0] ?? firstRelease
}

export function binaryPath(binary: string): string {
  return `/usr/bin/${binary}`
}

export type Version = { readonly minor: number; readonly patch: number }

/** `v1.36.2`; undefined for what is no release. */
export function parseRelease(release: string): Version | undefined {
  const [, minor, patch] = /^v1\.(\d+)\.(\d+)$/.exec(release) ?? []
  return minor === undefined ? undefined : { minor: Number(minor), patch: Number(patch) }
}
