// Where the real program would listen, as far as its command line or its variables say.
import { resolveTargetPort } from '#workers/cluster/explain/service-trouble.ts'
import { loopbackSetting } from '#workers/well-known/loopback-setting.ts'
import { because } from '../causes/table.ts'
import { type Defined, type Remark, variablesOf, wordsOf } from '../settings/containers-of-apps.ts'

/** The ports that Services and probes expect of this container. */
export function expectedPorts({ survey, app, pod, container, isInit }: Defined): number[] {
  const isOwn = (port: number): boolean =>
    app.spec.containers.length === 1 || container.ports?.some(({ containerPort }) => containerPort === port) === true
  const targets = isInit
    ? []
    : survey
        .servicesOf(app)
        .filter(({ spec }) => spec.clusterIP !== 'None')
        .flatMap(({ spec }) => spec.ports?.flatMap((port) => resolveTargetPort(pod, port) ?? []) ?? [])
  const probed = [container.startupProbe, container.readinessProbe, container.livenessProbe].flatMap((probe) => {
    const port = (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port
    return typeof port === 'number'
      ? port
      : (container.ports?.find(({ name }) => name && name === port)?.containerPort ?? [])
  })
  return [...new Set([...targets.filter(isOwn), ...probed])]
}

export function* listeningNotes(defined: Defined): Iterable<Remark> {
  const { app } = defined
  const expected = expectedPorts(defined)
  const [port] = expected
  const variables = variablesOf(defined)
  if (port === undefined || !variables) return
  const line = wordsOf(defined).join(' ')
  const setting = app.spec.containers.length === 1 && !app.spec.hostNetwork && loopbackSetting(line, variables)
  if (setting) yield { ...because('loopback-listener', { workload: app.name, setting }), field: 'command' }
  const settings = [line, ...variables.values()].join(' ').split(/\D/)
  if (expected.some((one) => settings.includes(String(one)))) return
  const variable = ['PORT', 'SERVER_PORT'].find((name) => Number(variables.get(name)))
  if (variable)
    yield {
      ...because('other-port', { workload: app.name, port, source: variable, real: Number(variables.get(variable)) }),
      field: 'env',
    }
}

/** The same program with the same settings wants the same port, whatever `containerPort` says. */
export function* sharedPortNotes(defined: Defined): Iterable<Remark> {
  const { app, container, isInit } = defined
  const settingsOf = ({ image, command, args, env, envFrom, volumeMounts }: Defined['container']): string =>
    JSON.stringify([image, command, args, env, envFrom, volumeMounts])
  const first = app.spec.containers.find((one) => settingsOf(one) === settingsOf(container))
  const isDeclaredTwice = first?.ports?.some((one) =>
    container.ports?.some(({ containerPort }) => containerPort === one.containerPort),
  )
  const isServer = Boolean(first?.ports ?? container.ports) || !(container.command ?? container.args)
  if (!isInit && first && first !== container && isServer && !isDeclaredTwice)
    yield { ...because('same-server-twice', { workload: app.name, image: container.image ?? '' }), field: 'image' }
}
