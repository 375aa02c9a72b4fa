import { pick, type Values } from '../step.ts'
import { kindName } from './kind-name.ts'

export const object = (v: Values): string => `${v['name']} ${kindName(v['kind'])}`

export const actor = (v: Values): string =>
  pick(
    v['actor'],
    { helm: 'Helm', node: 'Node.js 프로그램', 'kube-controller-manager': '컨트롤러' },
    String(v['actor'] ?? 'kubectl').replace(/^pod\/(.*)/, '$1 파드의 프로그램'),
  )

/** The pod that a step names, with any others. */
export const pods = (v: Values): string =>
  Number(v['count']) > 1 ? `${v['name']} 등 파드 ${v['count']}개` : `${v['name']} 파드`
