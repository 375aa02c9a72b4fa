import { listAt, stringAt } from '../apimachinery/json-value.ts'
import { parsePlainYaml } from '../apimachinery/plain-yaml.ts'

/** The namespace of the current context, in a kubeconfig as kubectl writes it. For completion, which runs no process. */
export function contextNamespace(kubeconfig = ''): string {
  const config = parsePlainYaml(kubeconfig)?.value
  const current = listAt(config, 'contexts').find(
    (one) => stringAt(one, 'name') === stringAt(config, 'current-context'),
  )
  return stringAt(current, 'context', 'namespace') || 'default'
}
