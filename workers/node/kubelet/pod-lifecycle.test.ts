import { describe, expect, it } from 'vitest'
import type { Pod, PodStatus } from '../../apis/core/types.ts'
import type { RuntimeClass } from '../../apis/node/types.ts'
import type { KubeApiRequest } from '../../protocols/kube-api.ts'
import { nodeWorld } from './testing/node-world.ts'

const sh = (script: string) => ({ name: 'c', image: 'busybox:1.36', command: ['sh', '-c', script] })

async function world() {
  const made = nodeWorld()
  await made.boot()
  const status = (name: string) => made.api.pod(name)?.status
  const state = (name: string) => status(name)?.containerStatuses?.[0]?.state
  const condition = (name: string, type: string) => status(name)?.conditions?.find((one) => one.type === type)
  return { ...made, status, state, condition }
}

describe('a container that crashes', () => {
  it('is restarted immediately, then after 10 s and 20 s, and reports CrashLoopBackOff', async () => {
    const { api, runFor, status, state } = await world()
    const pod = api.putPod('crash', { containers: [sh('exit 1')] })
    await runFor(5)
    expect(status('crash')?.containerStatuses?.[0]?.restartCount).toBe(1)
    expect(state('crash')?.terminated).toMatchObject({ exitCode: 1, reason: 'Error' })
    while (status('crash')?.containerStatuses?.[0]?.restartCount !== 2) await runFor(0.5)
    // The reason appears with the next sync during the back-off; a new label causes one.
    await runFor(5)
    api.putPod('crash', pod.spec, { ...api.pod('crash'), metadata: { ...pod.metadata, labels: { sync: 'now' } } })
    await runFor(2)
    expect(state('crash')?.waiting).toEqual({
      reason: 'CrashLoopBackOff',
      message: `back-off 20s restarting failed container=c pod=crash_default(${pod.metadata.uid})`,
    })
    expect(status('crash')).toMatchObject({ phase: 'Running' })
    expect(api.events('crash')).toContainEqual(
      expect.stringContaining(
        `BackOff Back-off restarting failed container c in pod crash_default(${pod.metadata.uid})`,
      ),
    )
  })

  it('is synced again only when its backoff expires', async () => {
    const { api, runFor, status } = await world()
    api.putPod('crash', { containers: [sh('exit 1')] })
    const restartedAt: number[] = []
    for (let seconds = 0; seconds < 60; seconds++) {
      await runFor(1)
      const restarts = status('crash')?.containerStatuses?.[0]?.restartCount ?? 0
      if (restarts > restartedAt.length) restartedAt.push(seconds)
    }
    const [first = 0, second = 0, third = 0] = restartedAt
    expect(second - first).toBeGreaterThanOrEqual(10)
    expect(second - first).toBeLessThan(18)
    expect(third - second).toBeGreaterThanOrEqual(20)
    expect(third - second).toBeLessThan(33)
    expect(api.events('crash').find((text) => text.startsWith('BackOff'))).toMatch(/\(x3\)$/)
  })

  it('is not restarted with restartPolicy Never, and the pod fails', async () => {
    const { api, runFor, status, state, condition } = await world()
    api.putPod('once', { restartPolicy: 'Never', containers: [sh('echo done; exit 3')] })
    await runFor(10)
    expect(status('once')).toMatchObject({ phase: 'Failed' })
    expect(state('once')?.terminated).toMatchObject({ exitCode: 3, reason: 'Error' })
    expect(condition('once', 'Ready')).toMatchObject({ status: 'False', reason: 'PodFailed' })
  })

  it('is OOM-killed when it exceeds its memory limit', async () => {
    const { api, runFor, status, state } = await world()
    const stress = {
      name: 'c',
      image: 'polinux/stress',
      command: ['stress'],
      args: ['--vm', '1', '--vm-bytes', '250M'],
    }
    api.putPod('hungry', {
      restartPolicy: 'Never',
      containers: [{ ...stress, resources: { limits: { memory: '100Mi' } } }],
    })
    await runFor(10)
    expect(state('hungry')?.terminated).toMatchObject({ exitCode: 137, reason: 'OOMKilled' })
    expect(status('hungry')?.phase).toBe('Failed')
  })
})

describe('a container that runs normally', () => {
  it('completes its pod if the pod does not restart it', async () => {
    const { api, runFor, status, condition } = await world()
    api.putPod('job', { restartPolicy: 'OnFailure', containers: [sh('sleep 2')] })
    await runFor(10)
    expect(status('job')?.phase).toBe('Succeeded')
    expect(condition('job', 'Ready')).toMatchObject({ status: 'False', reason: 'PodCompleted' })
    expect(condition('job', 'Initialized')).toMatchObject({ status: 'True', reason: 'PodCompleted' })
  })

  it('is reported as terminated first; its pod finishes once nothing in it can run', async () => {
    const { api, runFor } = await world()
    api.putPod('job', { restartPolicy: 'Never', containers: [sh('sleep 2')] })
    await runFor(10)
    expect(statusUpdatesOf(api.requests, 'job')).toEqual([
      'waiting, PodReadyToStartContainers False, Ready False',
      'PodReadyToStartContainers True',
      'running, Running, Ready True',
      'terminated, Ready False',
      'Succeeded, PodReadyToStartContainers False',
    ])
  })

  it("is stopped at its pod's deadline, after which the pod fails", async () => {
    const { api, runFor, status } = await world()
    api.putPod('late', { activeDeadlineSeconds: 4, containers: [sh('trap "exit 0" TERM; sleep 1000 & wait')] })
    await runFor(12)
    expect(statusUpdatesOf(api.requests, 'late').slice(-2)).toEqual([
      'Ready False',
      'terminated, Failed, PodReadyToStartContainers False',
    ])
    expect(status('late')).toMatchObject({ phase: 'Failed', reason: 'DeadlineExceeded' })
  })
})

/** The kubelet's status patches for a pod: its container's state, its phase, and changed conditions. */
function statusUpdatesOf(requests: readonly KubeApiRequest[], name: string): string[] {
  const patches = requests.filter(({ method, path }) => method === 'PATCH' && path.includes(`/pods/${name}/status`))
  return patches.map(({ body }) => {
    const { phase, containerStatuses = [], conditions = [] } = (body as { status: PodStatus }).status
    const states = containerStatuses.map(({ state }) => Object.keys(state ?? {})[0])
    const changed = conditions.filter(({ type }) => type === 'Ready' || type === 'PodReadyToStartContainers')
    const transitions = changed.map(({ type, status }) => `${type} ${status}`)
    return [...states, phase, ...transitions].filter((part) => part !== undefined).join(', ')
  })
}

describe('init containers', () => {
  it('run sequentially before the other containers, and a failing one blocks them', async () => {
    const { api, runFor, status, condition } = await world()
    api.putPod('init', {
      initContainers: [
        { ...sh('sleep 1'), name: 'i1' },
        { ...sh('exit 1'), name: 'i2' },
      ],
      containers: [{ name: 'c', image: 'nginx:1.26' }],
    })
    await runFor(10)
    const [first, second] = status('init')?.initContainerStatuses ?? []
    expect(first).toMatchObject({ ready: true, state: { terminated: { exitCode: 0, reason: 'Completed' } } })
    expect(second).toMatchObject({ ready: false, restartCount: 1 })
    expect(status('init')).toMatchObject({
      phase: 'Pending',
      containerStatuses: [{ state: { waiting: { reason: 'PodInitializing' } } }],
    })
    expect(condition('init', 'Initialized')).toMatchObject({
      status: 'False',
      reason: 'ContainersNotInitialized',
      message: 'containers with incomplete status: [i2]',
    })
  })

  it('that fail permanently leave the other containers waiting', async () => {
    const { api, runFor, status } = await world()
    api.putPod('init', {
      restartPolicy: 'Never',
      initContainers: [{ ...sh('exit 1'), name: 'i' }],
      containers: [{ name: 'c', image: 'nginx:1.26' }],
    })
    await runFor(10)
    expect(status('init')).toMatchObject({
      phase: 'Failed',
      initContainerStatuses: [{ state: { terminated: { exitCode: 1 } } }],
      containerStatuses: [{ state: { waiting: { reason: 'PodInitializing' } } }],
    })
  })

  it('with restartPolicy Always run alongside the other containers and stop after them', async () => {
    const { api, runFor, status } = await world()
    api.putPod('sidecar', {
      initContainers: [{ name: 'side', image: 'nginx:1.26', restartPolicy: 'Always' }],
      containers: [{ name: 'c', image: 'redis:8' }],
    })
    await runFor(20)
    expect(status('sidecar')).toMatchObject({
      phase: 'Running',
      initContainerStatuses: [{ ready: true, started: true, state: { running: {} } }],
      containerStatuses: [{ ready: true }],
    })
    api.deletePod('sidecar')
    await runFor(5)
    expect(api.pod('sidecar')).toBeUndefined()
    const killing = api.events('sidecar').filter((text) => text.startsWith('Killing'))
    expect(killing).toEqual(['Killing Stopping container c', 'Killing Stopping container side'])
  })
})

describe('an object that a pod references', () => {
  it('must exist: a missing ConfigMap in the environment is a CreateContainerConfigError', async () => {
    const { api, runFor, status, state } = await world()
    const env = [{ name: 'K', valueFrom: { configMapKeyRef: { name: 'missing', key: 'k' } } }]
    api.putPod('envpod', { containers: [{ name: 'c', image: 'nginx:1.26', env }] })
    await runFor(10)
    expect(status('envpod')?.phase).toBe('Pending')
    expect(state('envpod')?.waiting).toEqual({
      reason: 'CreateContainerConfigError',
      message: 'configmap "missing" not found',
    })
    expect(api.events('envpod')).toContainEqual(expect.stringContaining('Failed Error: configmap "missing" not found'))
    api.put('/api/v1/namespaces/default/configmaps/missing', {
      metadata: { name: 'missing', namespace: 'default' },
      data: { k: 'v' },
    } as never)
    await runFor(20)
    expect(status('envpod')?.phase).toBe('Running')
  })

  it('must exist: without its Secret a volume is not mounted and the pod waits', async () => {
    const { api, runFor, status, state } = await world()
    api.putPod('volpod', {
      containers: [{ name: 'c', image: 'nginx:1.26', volumeMounts: [{ name: 'v', mountPath: '/etc/secret' }] }],
      volumes: [{ name: 'v', secret: { secretName: 'nosuch' } }],
    })
    await runFor(4.5)
    expect(state('volpod')?.waiting?.reason).toBe('ContainerCreating')
    expect(api.events('volpod')).toEqual([
      'FailedMount MountVolume.SetUp failed for volume "v" : secret "nosuch" not found (x4)',
    ])
    api.put('/api/v1/namespaces/default/secrets/nosuch', {
      metadata: { name: 'nosuch', namespace: 'default' },
      data: { a: 'aGk=' },
    } as never)
    await runFor(20)
    expect(status('volpod')?.phase).toBe('Running')
  })

  it('is exposed as files and environment variables', async () => {
    const { api, runFor, status, worker } = await world()
    api.put('/api/v1/namespaces/default/configmaps/cfg', {
      metadata: { name: 'cfg', namespace: 'default' },
      data: { a: '1', b: '2' },
    } as never)
    const script = 'cat /cfg/a /cfg/b /token/token; echo " $A $NODE $(echo $ALL) $IP"; exit 0'
    api.putPod('reader', {
      restartPolicy: 'Never',
      serviceAccountName: 'default',
      containers: [
        {
          ...sh(script),
          env: [
            { name: 'A', value: 'a' },
            { name: 'ALL', value: '$(A)-$(MISSING)-$$(A)' },
            { name: 'NODE', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } },
            { name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
          ],
          volumeMounts: [
            { name: 'cfg', mountPath: '/cfg' },
            { name: 'token', mountPath: '/token' },
          ],
        },
      ],
      volumes: [
        { name: 'cfg', configMap: { name: 'cfg' } },
        {
          name: 'token',
          projected: { sources: [{ serviceAccountToken: { path: 'token', expirationSeconds: 3607 } }] },
        },
      ],
    })
    await runFor(10)
    expect(status('reader')?.phase).toBe('Succeeded')
    const log = worker.disk.list('/var/log/containers/').flatMap((path) => worker.disk.readLog(path)) as {
      text: string
    }[]
    expect(log.map((chunk) => chunk.text).join('')).toBe('12token-of-default a worker-1 a-$(MISSING)-$(A) 10.244.1.2\n')
  })

  it('shows the current labels when the token is renewed', async () => {
    const { api, runFor, worker } = await world()
    const labels = { path: 'labels', fieldRef: { fieldPath: 'metadata.labels' } }
    const token = { path: 'token', expirationSeconds: 600 }
    const { metadata } = api.putPod('labelled', {
      containers: [{ name: 'c', image: 'nginx:1.26', volumeMounts: [{ name: 'v', mountPath: '/v' }] }],
      volumes: [
        { name: 'v', projected: { sources: [{ serviceAccountToken: token }, { downwardAPI: { items: [labels] } }] } },
      ],
    })
    await runFor(10)
    const path = `/api/v1/namespaces/default/pods/${metadata.name}`
    const now = api.objects.get(path)
    if (now) api.put(path, { ...now, metadata: { ...now.metadata, labels: { tier: 'front' } } })
    // After 80% of the token's lifetime, plus up to a minute.
    await runFor(0.8 * 600 + 60)
    const file = `/var/lib/kubelet/pods/${metadata.uid}/volumes/kubernetes.io~projected/v/labels`
    expect(worker.disk.readText(file)).toBe('tier="front"')
  })

  it('may be a claim: a node directory that outlives the pod', async () => {
    const { api, worker, runFor, status } = await world()
    const claims = '/api/v1/namespaces/default/persistentvolumeclaims'
    const claim = { metadata: { name: 'data', namespace: 'default', uid: 'c1' } }
    const spec = (script: string) => ({
      restartPolicy: 'Never',
      containers: [{ ...sh(script), volumeMounts: [{ name: 'v', mountPath: '/data' }] }],
      volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }],
    })
    api.put(`${claims}/data`, { ...claim, spec: {}, status: { phase: 'Pending' } })
    api.putPod('writer', spec('echo kept > /data/file'))
    await runFor(3)
    expect(api.events('writer')[0]).toContain('FailedMount MountVolume.SetUp failed for volume "v" : PVC is not bound')
    api.put('/api/v1/persistentvolumes/pv1', {
      metadata: { name: 'pv1' },
      spec: { hostPath: { path: '/opt/pv1' }, claimRef: { name: 'data', namespace: 'default', uid: 'c1' } },
    })
    api.put(`${claims}/data`, { ...claim, spec: { volumeName: 'pv1' }, status: { phase: 'Bound' } })
    await runFor(10)
    expect(status('writer')?.phase).toBe('Succeeded')
    api.deletePod('writer')
    await runFor(40)
    expect(worker.disk.readText('/opt/pv1/file')).toBe('kept\n')
    api.putPod('reader', spec('grep kept /data/file'))
    await runFor(10)
    expect(status('reader')?.phase).toBe('Succeeded')
  })

  it('is rejected if its storage type is not simulated', async () => {
    const { api, runFor, state } = await world()
    api.putPod('iscsi', {
      containers: [{ name: 'c', image: 'nginx:1.26', volumeMounts: [{ name: 'v', mountPath: '/data' }] }],
      volumes: [{ name: 'v', iscsi: { targetPortal: 'x', iqn: 'iqn.2026-01.test:a', lun: 0 } }],
    })
    await runFor(5)
    expect(state('iscsi')?.waiting?.reason).toBe('ContainerCreating')
    expect(api.events('iscsi')[0]).toContain('volumes of type iscsi are not supported in this simulation')
  })
})

describe('probes', () => {
  it('keep a pod unready until it responds, and restart a container that fails liveness', async () => {
    const { api, runFor, status, condition } = await world()
    api.putPod('probed', {
      containers: [
        {
          ...sh('touch /tmp/ready; sleep 20; rm /tmp/ready; sleep 3600'),
          readinessProbe: {
            exec: { command: ['cat', '/tmp/ready'] },
            periodSeconds: 2,
            failureThreshold: 1,
            initialDelaySeconds: 6,
          },
          livenessProbe: {
            exec: { command: ['cat', '/tmp/ready'] },
            periodSeconds: 2,
            failureThreshold: 2,
            initialDelaySeconds: 3,
          },
        },
      ],
      terminationGracePeriodSeconds: 1,
    })
    await runFor(6)
    expect(status('probed')?.phase).toBe('Running')
    expect(condition('probed', 'Ready')).toMatchObject({
      status: 'False',
      message: 'containers with unready status: [c]',
    })
    await runFor(6)
    expect(condition('probed', 'Ready')).toMatchObject({ status: 'True' })
    await runFor(20)
    const events = api.events('probed')
    expect(events).toContainEqual(
      expect.stringContaining(
        "Unhealthy Liveness probe failed: cat: can't open '/tmp/ready': No such file or directory",
      ),
    )
    expect(events).toContain('Killing Container c failed liveness probe, will be restarted')
    expect(status('probed')?.containerStatuses?.[0]).toMatchObject({
      restartCount: 1,
      lastState: { terminated: { exitCode: 137 } },
    })
  })

  it("are timed from the pod's start, even after a restart; readiness is probed immediately", async () => {
    const { api, runFor, condition } = await world()
    await runFor(10)
    const startedMs = Date.parse(api.now())
    const look = { exec: { command: ['cat', '/tmp/ok'] } }
    const container = {
      ...sh('touch /tmp/ok; sleep 9; rm /tmp/ok; sleep 1000'),
      startupProbe: { ...look, periodSeconds: 5 },
      readinessProbe: { ...look, periodSeconds: 100 },
      livenessProbe: { ...look, periodSeconds: 5, failureThreshold: 1 },
    }
    api.putPod('ticking', { terminationGracePeriodSeconds: 1, containers: [container] })
    const story: string[] = []
    for (let seconds = 0; seconds < 24; seconds++) {
      await runFor(1)
      const ready = condition('ticking', 'Ready')?.status ?? ''
      if (story.at(-1)?.split(' ')[0] !== ready) story.push(`${ready} ${(Date.parse(api.now()) - startedMs) / 1000}`)
    }
    expect(story).toEqual(['False 1', 'True 6', 'False 12', 'True 16'])
  })

  it('that keep failing cause restart backoff, like a crash', async () => {
    const { api, runFor, state, status } = await world()
    const livenessProbe = { exec: { command: ['false'] }, periodSeconds: 1, failureThreshold: 2 }
    api.putPod('dying', { containers: [{ ...sh('sleep 3600'), livenessProbe }], terminationGracePeriodSeconds: 0 })
    await runFor(9)
    expect(status('dying')?.containerStatuses?.[0]?.restartCount).toBe(2)
    expect(state('dying')?.waiting).toMatchObject({ reason: 'CrashLoopBackOff' })
    await runFor(30)
    expect(status('dying')?.containerStatuses?.[0]?.restartCount).toBe(3)
    expect(api.events('dying').some((event) => event.includes('Back-off restarting failed container c'))).toBe(true)
  })

  it('over gRPC call the health service', async () => {
    const { api, runFor, condition } = await world()
    const probed = (image: string, args: string[], port: number) => ({
      containers: [{ name: 'c', image, args, readinessProbe: { grpc: { port }, periodSeconds: 1 } }],
    })
    const agnhost = 'registry.k8s.io/e2e-test-images/agnhost:2.40'
    api.putPod('healthy', probed(agnhost, ['grpc-health-checking'], 5000))
    api.putPod('web', probed('nginx:1.26', [], 80))
    await runFor(20)
    expect(condition('healthy', 'Ready')?.status).toBe('True')
    expect(condition('web', 'Ready')?.status).toBe('False')
    expect(api.events('web')).toContainEqual(
      expect.stringMatching(
        /Readiness probe failed: timeout: failed to connect service "10\.244\.1\.\d+:80" within 1s: context deadline exceeded/,
      ),
    )
  })

  it('over HTTP and TCP reach the container', async () => {
    const { api, runFor, condition } = await world()
    const http = {
      name: 'c',
      image: 'nginx:1.26',
      readinessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 1 },
    }
    api.putPod('http', { containers: [http] })
    api.putPod('tcp', {
      containers: [{ name: 'c', image: 'redis:8', startupProbe: { tcpSocket: { port: 6379 }, periodSeconds: 1 } }],
    })
    api.putPod('wrong', {
      containers: [
        { name: 'c', image: 'nginx:1.26', readinessProbe: { httpGet: { path: '/nope', port: 80 }, periodSeconds: 1 } },
      ],
    })
    api.putPod('closed', {
      containers: [
        { name: 'c', image: 'nginx:1.26', readinessProbe: { httpGet: { path: '/', port: 81 }, periodSeconds: 1 } },
      ],
    })
    await runFor(20)
    expect(condition('http', 'Ready')?.status).toBe('True')
    expect(condition('tcp', 'Ready')?.status).toBe('True')
    expect(condition('wrong', 'Ready')?.status).toBe('False')
    expect(api.events('wrong')).toContainEqual(
      expect.stringContaining('Unhealthy Readiness probe failed: HTTP probe failed with statuscode: 404'),
    )
    expect(api.events('closed')).toContainEqual(
      expect.stringMatching(
        /Readiness probe failed: Get "http:\/\/10\.244\.1\.\d+:81\/": dial tcp 10\.244\.1\.\d+:81: connect: connection refused/,
      ),
    )
  })
})

describe('hooks', () => {
  it('run after the start and before the stop', async () => {
    const { api, runFor, worker } = await world()
    api.putPod('hooked', {
      containers: [
        {
          ...sh('sleep 3600'),
          lifecycle: {
            postStart: { exec: { command: ['touch', '/tmp/started'] } },
            preStop: { sleep: { seconds: 4 } },
          },
        },
      ],
      terminationGracePeriodSeconds: 6,
    })
    await runFor(8)
    expect(worker.disk.list('/var/lib/containerd/rootfs/').some((path) => path.endsWith('/tmp/started'))).toBe(true)
    api.deletePod('hooked', 6)
    await runFor(5)
    expect(api.pod('hooked')).toBeDefined()
    await runFor(3)
    expect(api.pod('hooked')).toBeUndefined()
  })

  it('that fail kill the container', async () => {
    const { api, runFor, state } = await world()
    api.putPod('bad', {
      containers: [{ ...sh('sleep 3600'), lifecycle: { postStart: { exec: { command: ['false'] } } } }],
      terminationGracePeriodSeconds: 1,
    })
    await runFor(8)
    expect(api.events('bad')).toContainEqual(expect.stringContaining('FailedPostStartHook PostStartHook failed'))
    expect(state('bad')?.waiting).toMatchObject({
      reason: 'PostStartHookError',
      message: expect.stringMatching(
        /^Exec lifecycle hook \(\[false\]\) for Container "c" in Pod "bad_default\(.+\)" failed - error: command 'false' exited with 1: , message: ""$/,
      ),
    })
  })

  it('may be interrupted when the runtime exits, which the kubelet survives', async () => {
    const { api, worker, runFor, state } = await world()
    const postStart = { exec: { command: ['sleep', '6'] } }
    api.putPod('hooked', { containers: [{ ...sh('sleep 3600'), lifecycle: { postStart } }] })
    await runFor(5)
    worker.crash('containerd')
    await runFor(40)
    expect(api.events('hooked')).toContainEqual(expect.stringContaining('FailedPostStartHook PostStartHook failed'))
    expect(state('hooked')?.running).toBeDefined()
  })
})

describe('a node', () => {
  it('rejects a pod that does not fit', async () => {
    const { api, runFor, status } = await world()
    api.putPod('big', { containers: [{ name: 'c', image: 'nginx:1.26', resources: { requests: { cpu: '5' } } }] })
    await runFor(5)
    expect(status('big')).toMatchObject({
      phase: 'Failed',
      reason: 'OutOfcpu',
      message: "Pod was rejected: Node didn't have enough resource: cpu, requested: 5000, used: 0, capacity: 4000",
    })
  })

  it('rejects a pod that requests node-level sysctls', async () => {
    const { api, runFor, status } = await world()
    const containers = [{ name: 'c', image: 'nginx:1.26' }]
    const wanting = (name: string) => ({ containers, securityContext: { sysctls: [{ name, value: '0' }] } })
    api.putPod('safe', wanting('kernel.shm_rmid_forced'))
    api.putPod('unsafe', wanting('kernel.msgmax'))
    await runFor(10)
    expect(status('safe')?.phase).toBe('Running')
    expect(status('unsafe')).toMatchObject({
      phase: 'Failed',
      reason: 'SysctlForbidden',
      message: 'Pod was rejected: forbidden sysctl: "kernel.msgmax" not allowlisted',
    })
  })

  it('creates no sandbox for an unknown runtime handler', async () => {
    const { api, runFor, status } = await world()
    const classes = { gvisor: 'runsc', plain: 'runc' }
    for (const [name, handler] of Object.entries(classes)) {
      const runtimeClass: RuntimeClass = { metadata: { name }, handler }
      api.put(`/apis/node.k8s.io/v1/runtimeclasses/${name}`, runtimeClass)
      api.putPod(name, { runtimeClassName: name, containers: [{ name: 'c', image: 'nginx:1.26' }] })
    }
    await runFor(8)
    const why =
      /^FailedCreatePodSandBox Failed to create pod sandbox: rpc error: code = Unknown desc = unable to get OCI runtime for sandbox "[0-9a-f]{64}": no runtime for "runsc" is configured/
    expect(api.events('gvisor')).toContainEqual(expect.stringMatching(why))
    expect(status('gvisor')?.phase).toBe('Pending')
    expect(status('plain')?.phase).toBe('Running')
  })

  it('keeps its containers when the kubelet is restarted', async () => {
    const { api, runFor, worker, status } = await world()
    api.putPod('web', { containers: [{ name: 'c', image: 'nginx:1.26' }] })
    await runFor(15)
    const before = status('web')?.containerStatuses?.[0]
    worker.crash('kubelet')
    await runFor(30)
    expect(status('web')?.containerStatuses?.[0]).toEqual(before)
    api.deletePod('web')
    await runFor(5)
    expect(api.pod('web')).toBeUndefined()
  })

  it('keeps ready pods ready across a kubelet restart, and probes them again', async () => {
    const { api, runFor, worker, status, condition } = await world()
    const asked = { exec: { command: ['test', '-e', '/tmp/ready'] }, periodSeconds: 1 }
    const script = 'sleep 3; touch /tmp/ready; sleep 47; rm /tmp/ready; sleep 1000'
    api.putPod('web', {
      containers: [{ ...sh(script), startupProbe: { ...asked, failureThreshold: 9 }, readinessProbe: asked }],
    })
    await runFor(15)
    expect(condition('web', 'Ready')?.status).toBe('True')
    const before = status('web')
    worker.crash('kubelet')
    const transitions = api.requests.length
    await runFor(25)
    expect(status('web')).toEqual(before)
    expect(statusUpdatesOf(api.requests.slice(transitions), 'web')).toEqual([])
    await runFor(20)
    expect(condition('web', 'Ready')?.status).toBe('False')
    expect(status('web')?.containerStatuses?.[0]).toMatchObject({ started: true, restartCount: 0 })
  })

  it('restarts its pods in new sandboxes after a reboot', async () => {
    const { api, runFor, worker, status } = await world()
    api.putPod('web', { containers: [{ name: 'c', image: 'nginx:1.26' }] })
    await runFor(15)
    worker.powerOff()
    await runFor(5)
    worker.powerOn()
    await runFor(30)
    expect(status('web')).toMatchObject({
      phase: 'Running',
      containerStatuses: [
        { restartCount: 1, ready: true, lastState: { terminated: { exitCode: 255, reason: 'Unknown' } } },
      ],
    })
    expect(api.events('web')).toContain('SandboxChanged Pod sandbox changed, it will be killed and re-created.')
  })

  it('tears down pods that were deleted while its kubelet was down', async () => {
    const { api, runFor, worker } = await world()
    api.putPod('web', { containers: [{ name: 'c', image: 'nginx:1.26' }] })
    await runFor(15)
    worker.crash('kubelet')
    api.deletePod('web', 0)
    await runFor(40)
    expect([...worker.processes].map((process) => process.name).sort()).toEqual(['containerd', 'kubelet'])
  })

  it('keeps running while the API server is down, and reports status later', async () => {
    const { api, control, runFor, status } = await world()
    api.putPod('crash', { containers: [sh('sleep 25; exit 1')] })
    await runFor(10)
    control.powerOff()
    await runFor(60)
    control.powerOn()
    await runFor(90)
    expect(status('crash')?.containerStatuses?.[0]?.restartCount).toBeGreaterThan(1)
  })
})

it('a static pod whose manifest is removed is stopped, and its mirror pod is deleted', async () => {
  const { api, worker, boot, runFor } = nodeWorld()
  const manifest = '/etc/kubernetes/manifests/web.yaml'
  worker.disk.install(
    manifest,
    'apiVersion: v1\nkind: Pod\nmetadata: {name: web, namespace: kube-system}\nspec: {hostNetwork: true, containers: [{name: c, image: "nginx:1.26"}]}\n',
  )
  await boot()
  await runFor(20)
  const mirror = () => api.pod('web-worker-1', 'kube-system') as Pod | undefined
  expect(mirror()?.status?.phase).toBe('Running')
  api.objects.delete('/api/v1/namespaces/kube-system/pods/web-worker-1')
  worker.disk.remove(manifest)
  await runFor(10)
  expect([...worker.processes].map((process) => process.name).sort()).toEqual(['containerd', 'kubelet'])
})

it('a static pod that returns while it is stopping gets its mirror once it starts again', async () => {
  const { api, worker, boot, runFor } = nodeWorld()
  const manifest = '/etc/kubernetes/manifests/slow.yaml'
  const text =
    'apiVersion: v1\nkind: Pod\nmetadata: {name: slow, namespace: kube-system}\nspec: {hostNetwork: true, containers: [{name: c, image: busybox, command: [sleep, "3600"]}]}\n'
  worker.disk.install(manifest, text)
  await boot()
  await runFor(20)
  const mirror = () => api.pod('slow-worker-1', 'kube-system') as Pod | undefined
  expect(mirror()?.status?.phase).toBe('Running')
  worker.disk.remove(manifest)
  await runFor(2)
  worker.disk.install(manifest, text)
  await runFor(10)
  expect(mirror()).toBeUndefined()
  await runFor(40)
  expect(mirror()?.status?.phase).toBe('Running')
})

describe('a status', () => {
  it("includes a container's termination message", async () => {
    const { api, runFor, status, state } = await world()
    const resources = { requests: { cpu: '100m', memory: '64Mi' }, limits: { memory: '128Mi' } }
    api.putPod('last', {
      restartPolicy: 'Never',
      containers: [
        { ...sh('echo cannot go on > /dev/termination-log; exit 7'), resources },
        {
          name: 'd',
          image: 'busybox:1.36',
          command: ['sh', '-c', 'echo oops; exit 1'],
          resources,
          terminationMessagePolicy: 'FallbackToLogsOnError',
        },
      ],
    })
    await runFor(10)
    expect(state('last')?.terminated).toMatchObject({ exitCode: 7, message: 'cannot go on\n' })
    expect(status('last')?.containerStatuses?.[1]?.state?.terminated).toMatchObject({ exitCode: 1, message: 'oops\n' })
  })

  it("reports the pod's total resources until the pod finishes", async () => {
    const { api, runFor, status } = await world()
    const resources = { requests: { cpu: '100m' }, limits: { cpu: '1' } }
    api.putPod('asks', { restartPolicy: 'Never', containers: [{ ...sh('sleep 20'), resources }] })
    await runFor(10)
    const allocatedResources = { cpu: '100m' }
    expect(status('asks')).toMatchObject({ allocatedResources, resources })
    expect(status('asks')?.containerStatuses?.[0]?.resources).toEqual(resources)
    await runFor(15)
    expect(status('asks')).toMatchObject({ phase: 'Succeeded', allocatedResources })
    expect(status('asks')?.resources).toEqual({})
    expect(status('asks')?.containerStatuses?.[0]?.resources).toEqual(resources)
  })
})

describe('a host port', () => {
  it('forwards to the pod that declares it, until the pod is deleted', async () => {
    const { api, runFor, control } = await world()
    api.putPod('web', {
      containers: [{ name: 'c', image: 'nginx:1.26', ports: [{ containerPort: 80, hostPort: 8080 }] }],
    })
    await runFor(15)
    const heard: unknown[] = []
    const ask = () =>
      control.start('curl', async (host) => {
        const request = { method: 'GET', path: '/', headers: {}, body: '' }
        await host.network.call('http', '192.168.1.101:8080', request).then(
          (response) => heard.push((response as { status: number }).status),
          (error: Error) => heard.push(error.message),
        )
      })
    ask()
    await runFor(1)
    api.deletePod('web')
    await runFor(5)
    ask()
    await runFor(1)
    expect(heard).toEqual([200, 'dial tcp 192.168.1.101:8080: connect: connection refused'])
  })
})

describe('a pod with pod-level resources', () => {
  it('is rejected by a node with insufficient resources', async () => {
    const { api, runFor, status } = await world()
    api.putPod('big', { resources: { requests: { cpu: '100' } }, containers: [sh('true')] })
    await runFor(5)
    expect(status('big')?.reason).toBe('OutOfcpu')
  })

  it('applies its limit to a container that has none', async () => {
    const { api, runFor, state } = await world()
    const containers = [{ name: 'c', image: 'polinux/stress', command: ['stress', '--vm', '1', '--vm-bytes', '250M'] }]
    api.putPod('greedy', { restartPolicy: 'Never', resources: { limits: { memory: '100Mi' } }, containers })
    await runFor(20)
    expect(state('greedy')?.terminated?.reason).toBe('OOMKilled')
  })
})

describe('the host name of a pod', () => {
  const whole = 'p.web.default.svc.cluster.local'

  it.each([
    [{ setHostnameAsFQDN: true }, `${whole} ${whole} p ${whole} p`],
    [{ hostnameOverride: 'a.example' }, 'a.example a.example a a.example'],
  ])('follows %j', async (spec, names) => {
    const { api, runFor, state } = await world()
    const script = 'echo $(hostname; hostname -f; hostname -s; tail -1 /etc/hosts | cut -f2-) > /dev/termination-log'
    const containers = [{ ...sh(script), terminationMessagePath: '/dev/termination-log' }]
    api.putPod('p', { restartPolicy: 'Never', subdomain: 'web', ...spec, containers })
    await runFor(10)
    expect(state('p')?.terminated?.message).toBe(`${names}\n`)
  })

  it("prevents startup if it exceeds the kernel's length limit", async () => {
    const { api, runFor, status } = await world()
    api.putPod('p', { subdomain: 'a'.repeat(40), setHostnameAsFQDN: true, containers: [sh('true')] })
    await runFor(10)
    expect(status('p')?.phase).toBe('Pending')
    expect(api.events('p').join()).toContain('is too long (64 characters is the max, 68 characters requested)')
  })
})
