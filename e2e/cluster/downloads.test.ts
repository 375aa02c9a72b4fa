// Real downloads through the SDK. `download` is a mock, so nothing is fetched.
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest'
import { ServedCluster } from '../../cli/bridge/served-cluster.ts'
import { createCluster } from '../../cli/node-sdk.ts'
import { invoke } from '../../cli/testing/invoke.ts'
import type { DownloadFailure } from '../../workers/contract/download.ts'
import type { Cluster } from '../../workers/sdk/api.ts'
import { DownloadFailed } from '../../workers/sdk/downloader.ts'

const examples = 'https://raw.githubusercontent.com/kubernetes/website/main/content/en/examples'
const configMap = (name: string) => `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}}`
const files: Record<string, string | Uint8Array> = {
  'https://files.example.dev/a.yaml': configMap('unknown-host'),
  'https://files.example.dev/bytes?v=1': Uint8Array.of(0, 200, 255),
  'https://files.example.dev/large': new Uint8Array(9_000_001),
  'https://files.example.dev/head': 'ok',
  'https://files.example.dev/pod.txt': '한글',
  [`${examples}/new.yaml`]: configMap('new-example'),
  [`${examples}/pods/simple-pod.yaml`]: configMap('real-example'),
}
let cluster: Cluster
const download = vi.fn(async (url: string) => {
  const before = cluster.nowMs
  await new Promise((resolve) => setTimeout(resolve, 5))
  if (url.endsWith('/broken') || cluster.nowMs !== before) throw new Error('failed')
  const [, failure] = url.split('/fails/')
  if (failure) throw new DownloadFailed(failure as DownloadFailure)
  return files[url]
})
const sh = async (line: string, on = cluster) => {
  const { stdout, stderr } = await on.exec(line)
  return stdout + stderr
}

beforeAll(async () => {
  cluster = await createCluster({ nodes: 1, download })
}, 180_000)
beforeEach(() => void download.mockClear())
afterAll(() => cluster.close())

it.each([
  ['kubectl apply -f https://files.example.dev/a.yaml', 'configmap/unknown-host created'],
  ['kubectl apply -f https://k8s.io/examples/new.yaml', 'configmap/new-example created'],
  ['kubectl apply -f https://k8s.io/examples/pods/simple-pod.yaml', 'configmap/real-example created'],
  ['curl -s k8s.io/examples/application/deployment.yaml', 'not the original'],
  ['curl -s "https://files.example.dev/bytes?v=1" | xxd -p', '00c8ff'],
  ['curl -sS https://files.example.dev/declined', /outside this simulation. To bring a file in.*Could not resolve/s],
  ['curl -s https://files.example.dev/large', /exceeds the limit of 9 MB.*To bring a file in/],
  ['curl -sI https://files.example.dev/head', /200.*content-length: 2/is],
  ['wget -q https://files.example.dev/broken', /the real download failed. To bring a file in/],
  ['kubectl run p --image=alpine --restart=Never -i -q -- wget -qO- https://files.example.dev/pod.txt', '한글'],
])('asks once for `%s`', async (line, output) => {
  expect(await sh(line)).toMatch(output)
  expect(download).toHaveBeenCalledTimes(1)
})

it.each([
  ['curl -s https://files.example.dev/a.yaml', 'unknown-host'],
  ['kubectl apply -f https://files.example.dev/a.yaml', 'comes from the copy saved in this run. To fetch it again'],
  ['curl -s -d secret https://files.example.dev/b', 'only GET requests'],
  ['curl -s -u me:secret https://files.example.dev/b', 'requests with credentials'],
  ['curl -s https://me:secret@files.example.dev/b', 'requests with credentials'],
  ['curl -s http://github.com/a/b', 'only public HTTPS URLs'],
  ['curl -sk -H "Host: localhost" https://github.com/a', 'only public HTTPS URLs'],
  ['curl -s https://dl.k8s.io/release/v1.99.0/bin/linux/amd64/kubectl', 'outside this simulation'],
  ['curl -s https://files.example.dev/tool.deb', 'outside this simulation'],
  ['git clone https://gitlab.com/a/b', 'drop its folder on the page'],
  [
    'curl -sL https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml',
    'not the original',
  ],
])('does not ask for `%s`', async (line, output) => {
  expect(await sh(line)).toContain(output)
  expect(download).not.toHaveBeenCalled()
})

it.each([
  ['403', /responded with 403.*returned error: 403/s],
  ['timeout', /the real download timed out.*curl: \(28\)/s],
  ['too-large', /exceeds the limit of 9 MB.*curl: \(\d+\).*reset/s],
  ['redirect:cdn.example.dev', /redirects to cdn.example.dev. Add --allow-download cdn.example.dev\./],
])('names the cause %s, and no failed lookup', async (failure, output) => {
  for (const command of ['curl -fsS', 'kubectl apply -f']) {
    const text = await sh(`${command} https://files.example.dev/fails/${failure}`)
    expect(text).toMatch(command === 'curl -fsS' ? output : 'outside this simulation, and')
    expect(text).not.toMatch(/Could not resolve|no such host/)
  }
})

it('fetches a changed file again on request', async () => {
  const url = 'https://files.example.dev/changing'
  files[url] = 'old'
  expect(await sh(`curl -s ${url}`)).toBe('old')
  files[url] = 'new'
  const [, command = ''] =
    /^old.*saved in this run. To fetch it again, run: (.*)/.exec(await sh(`curl -s ${url}`)) ?? []
  expect(await sh(`${command} -s`)).toBe('new')
  expect(await sh(`curl -s ${url}`)).toMatch(/^new/)
  delete files[url]
  expect(await sh(`${command} -s`)).toMatch(/^new.*was not fetched again. This is the copy saved in this run.\s*$/)
  download.mockRejectedValueOnce(new DownloadFailed('denied'))
  const denied = await sh(`${command} -s`)
  expect(denied).toMatch(/^new.*was not fetched again, because the request was denied/)
  expect(denied).not.toContain('no-cache')
})

it('`wheelhouse run` names the flag that a URL needs', async () => {
  const { code, stderr } = await invoke('run https://files.example.dev/a.yaml --nodes 0 --until 1s')
  expect([code, stderr]).toEqual([1, expect.stringContaining('Add --allow-download files.example.dev.')])
})

it('does not ask while the internet is cut off', async () => {
  await cluster.chaos({ type: 'partition', machine: 'registry', direction: 'both', cut: true })
  expect(await sh('curl -sS https://files.example.dev/c')).toContain('Could not resolve host')
  await cluster.chaos({ type: 'partition', machine: 'registry', direction: 'both', cut: false })
  expect(download).not.toHaveBeenCalled()
})

it('replays and restores a run without downloading', async () => {
  const saved = JSON.parse(await cluster.save())
  const replayed = await createCluster({ restore: JSON.stringify(saved), download })
  expect(JSON.parse(await replayed.save()).hash).toBe(saved.hash)
  await replayed.close()
  saved.checkpoint.replayCost = 1e9
  const restored = await createCluster({ restore: JSON.stringify(saved), download })
  expect(restored.replayed).toBe('restored')
  expect(await sh('curl -s https://files.example.dev/a.yaml', restored)).toContain('unknown-host')
  await restored.close()
  expect(download).not.toHaveBeenCalled()
})

it('stops with a clear error for a result of the wrong type', async () => {
  download.mockResolvedValueOnce({} as never)
  await expect(sh('curl https://files.example.dev/d')).rejects.toThrow('text, bytes or undefined')
})

it('serves a pod of `wheelhouse serve`', async () => {
  const fetch = vi.fn(async () => ({ bytes: Uint8Array.of(111, 107) }))
  const options = { seed: 1, nodes: 1, topology: 'single', speed: 100, data: undefined } as const
  const served = await ServedCluster.start({ ...options, downloader: { fetch }, failed: () => undefined })
  let phase: unknown
  served.cluster.simulation.trace.subscribe((record) => {
    if (record.type === 'write' && record.ref.name === 'p')
      phase = (record.object as { status?: { phase?: string } }).status?.phase
  })
  const command = ['sh', '-c', 'wget -qO- https://files.example.dev/e | grep ok']
  const body = {
    metadata: { name: 'p' },
    spec: { restartPolicy: 'OnFailure', containers: [{ name: 'p', image: 'alpine', command }] },
  }
  const headers = { 'x-client-cert': 'kubernetes-admin;O=kubeadm:cluster-admins' }
  served.world.send(
    { method: 'POST', path: '/api/v1/namespaces/default/pods', headers, body },
    { onResponse() {}, onEvent() {}, onEnd() {} },
  )
  try {
    await vi.waitFor(() => expect(phase).toBe('Succeeded'), 60_000)
  } finally {
    await served.stop()
  }
  expect(fetch.mock.calls).toEqual([['https://files.example.dev/e']])
})
