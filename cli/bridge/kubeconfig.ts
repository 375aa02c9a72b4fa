// A kubeconfig for the bridge: no certificates, no password, because the bridge asks for none.
// The official JavaScript client accepts an http:// server only with `insecure-skip-tls-verify`.

export function kubeconfigFor(url: string): string {
  return `apiVersion: v1
kind: Config
clusters:
- cluster:
    insecure-skip-tls-verify: true
    server: ${url}
  name: wheelhouse
contexts:
- context:
    cluster: wheelhouse
    user: kubernetes-admin
  name: wheelhouse
current-context: wheelhouse
users:
- name: kubernetes-admin
  user: {}
`
}

/** Whether a file may be overwritten: it is empty, or its only cluster is the one that `kubeconfigFor` writes. */
export function isOwnKubeconfig(text: string): boolean {
  return text.trim() === '' || (text.match(/^ +server: /gm)?.length === 1 && /^ {2}name: wheelhouse\r?$/m.test(text))
}
