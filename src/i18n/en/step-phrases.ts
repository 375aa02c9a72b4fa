import { pick, type Values } from '../step.ts'

export const count = (n: unknown, noun: string): string => `${n} ${noun}${n === 1 ? '' : 's'}`

export const object = (v: Values): string =>
  `${pick(v['kind'], { Pod: 'pod', Node: 'node' }, String(v['kind']))} ${v['name']}`

/** At the start of a sentence. */
export const actor = (v: Values): string =>
  pick(
    v['actor'],
    { helm: 'Helm', node: 'Your Node.js program', 'kube-controller-manager': 'A controller' },
    String(v['actor'] ?? 'kubectl').replace('pod/', 'The program in pod '),
  )

/** The pods besides the one that a step names. */
export const andMore = (v: Values): string => (Number(v['count']) > 1 ? ` and ${Number(v['count']) - 1} more` : '')

export const controller = (v: Values): string =>
  `${pick(v['ownerKind'], { ReplicationController: 'replication' }, String(v['ownerKind']))} controller`
