// Adds and removes the etcd member of a control plane node. Like cmd/kubeadm/app/phases/etcd/local.go.
import type { Pod } from '#workers/apis/core/types.ts'
import { pods } from '#workers/apis/resources.ts'
import type { Etcd, EtcdMember, EtcdRequest, EtcdResult } from '#workers/protocols/etcd.ts'
import { NetworkError } from '#workers/simulation/network-error.ts'
import { fail } from '../kubeadm-error.ts'
import type { NodeRun } from '../node-run.ts'
import { writeEtcdManifest } from './control-plane.ts'

type Call = (request: EtcdRequest) => Promise<EtcdResult>

/** Finds the members by their pods, and sends each request to the first one that accepts it. */
async function connect(run: NodeRun): Promise<Call> {
  const { items } = await (await run.client()).list<Pod>(pods, 'kube-system', { labelSelector: 'component=etcd' })
  const endpoints = items.flatMap(
    ({ spec }) =>
      /--advertise-client-urls=https:\/\/([^,\s]+)/.exec(spec.containers[0]?.command?.join(' ') ?? '')?.[1] ?? [],
  )
  const caller = {
    tls: true,
    certificate: run.files.get(`${run.config.certificatesDir}/etcd/healthcheck-client.crt`) ?? '',
  }
  return async (request) => {
    let problem = 'no etcd pods were found'
    for (const endpoint of endpoints) {
      try {
        const { result } = await run.host.network.call<Etcd>(
          'etcd',
          endpoint,
          { ...request, caller },
          { timeoutMs: 5000 },
        )
        if (result.type !== 'error') return result
        problem = result.message
      } catch (error) {
        if (!(error instanceof NetworkError)) throw error
        problem = error.message
      }
    }
    return fail(problem)
  }
}

async function listMembers(call: Call): Promise<readonly EtcdMember[]> {
  const result = await call({ type: 'member-list', linearizable: true })
  return 'members' in result ? result.members : []
}

function peerUrl({ config }: NodeRun): string {
  return `https://${config.advertiseAddress}:2380`
}

export async function checkEtcd(run: NodeRun): Promise<void> {
  run.print('[check-etcd] Checking that the etcd cluster is healthy')
  if (!run.skips('list the etcd members')) await run.retry('etcdAPICall', async () => listMembers(await connect(run)))
}

/** The member joins as a learner, so that it does not count for the quorum before it has caught up. */
export async function addEtcdMember(run: NodeRun): Promise<void> {
  const url = peerUrl(run)
  if (run.skips(`add etcd member: ${url}`)) return
  const call = await run.retry('etcdAPICall', () => connect(run))
  const ownOf = (members: readonly EtcdMember[]) => members.find(({ peerUrls }) => peerUrls.includes(url))
  const members = await run.retry('etcdAPICall', async () => {
    if (!ownOf(await listMembers(call))) await call({ type: 'member-add', peerUrls: [url], isLearner: true })
    return listMembers(call)
  })
  run.print('[etcd] Announced new etcd member joining to the existing etcd cluster')
  run.print('[etcd] Creating static Pod manifest for "etcd"')
  const initial = members.map((member) => ({
    name: member === ownOf(members) ? run.config.nodeName : member.name || member.id,
    address: member.peerUrls[0]?.replace(/^\w+:\/\/|:\d+$/g, '') ?? '',
  }))
  writeEtcdManifest(run, { members: initial, isExisting: true })
  run.print(
    `[etcd] Waiting for the new etcd member to join the cluster. This can take up to ${run.timeout('etcdAPICall')}`,
  )
  await run.retry('etcdAPICall', async () => {
    const own = ownOf(await listMembers(call))
    if (own?.isLearner) await call({ type: 'member-promote', id: own.id })
  })
}

/** The last member stays, since etcd refuses to remove it. */
export async function removeEtcdMember(run: NodeRun): Promise<void> {
  if (run.skips('remove the etcd member on this node from the etcd cluster')) return
  const call = await connect(run)
  await run.retry('etcdAPICall', async () => {
    const members = await listMembers(call)
    const own = members.find(({ name, peerUrls }) => name === run.config.nodeName || peerUrls.includes(peerUrl(run)))
    if (own && members.length > 1) await call({ type: 'member-remove', id: own.id })
  })
}
