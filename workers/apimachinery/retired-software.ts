// Software that tutorials still use, although its makers have retired it. It keeps working here, with a note.

export type Retired = {
  readonly name: string
  /** Year and month. */
  readonly since: string
  /** Matches its image references and the URLs of its charts. */
  readonly pattern: RegExp
  /** Set if its versioned images can be pulled only from this archive. */
  readonly archive?: string
  /** Otherwise, what to use instead. */
  readonly successor?: string
  /** Set if its images cannot be pulled at all. */
  readonly isWithdrawn?: true
}

export const retiredSoftware: readonly Retired[] = [
  // github.com/bitnami/containers/issues/83267
  {
    name: 'Bitnami',
    since: '2025-09',
    pattern:
      /^(([\w-]+\.)?docker\.io\/)?bitnami\/(?!sealed-secrets|minideb)[\w.-]+:(?!latest)|\/(charts\.bitnami\.com|bitnamicharts)\//,
    archive: 'docker.io/bitnamilegacy',
  },
  // github.com/kubernetes/website/issues/44230 and 45329, github.com/kubernetes/examples/issues/550
  {
    name: 'gb-frontend',
    since: '2023-12',
    pattern: /^gcr\.io\/google[-_]samples\/gb-frontend:v[34]\b/,
    isWithdrawn: true,
    successor: '`us-docker.pkg.dev/google-samples/containers/gke/gb-frontend:v5`',
  },
  // kubernetes.io/blog/2025/11/11/ingress-nginx-retirement
  { name: 'ingress-nginx', since: '2026-03', pattern: /\/ingress-nginx\/controller\b/, successor: 'Traefik' },
]

export function retirementOf(reference: string): Retired | undefined {
  return retiredSoftware.find(({ pattern }) => pattern.test(reference))
}
