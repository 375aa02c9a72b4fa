// kubectl create service clusterip, nodeport, loadbalancer and externalname.

import type { JsonObject } from '#workers/apimachinery/json-value.ts'
import { dns1123SubdomainErrors, portNameErrors, portNumberErrors } from '#workers/apimachinery/name-validation.ts'
import type { Command, Context } from '../command.ts'
import { type Generator, generator } from '../creation.ts'
import { fail } from '../errors.ts'
import { serviceKind } from '../resource/kinds.ts'

const tcpFlag = { tcp: { type: 'list', help: 'Ports as <port> or <port>:<targetPort>' } } as const

export const createService: Command = {
  name: 'service',
  aliases: ['svc'],
  short: 'Create a service using a specified subcommand',
  usage: '[flags] [options]',
  subcommands: [
    service('clusterip', 'ClusterIP', {
      usage: '[--tcp=<port>:<targetPort>]',
      flags: {
        ...tcpFlag,
        clusterip: { type: 'string', value: '', help: "The address, or 'None' for a headless service" },
      },
      build(context, name) {
        const address = context.flags.string('clusterip')
        const ports = address === 'None' && !context.flags.has('tcp') ? [] : portsOf(context)
        return object(name, 'ClusterIP', ports, address ? { clusterIP: address } : {})
      },
    }),
    service('externalname', 'ExternalName', {
      usage: '--external-name external.name',
      flags: {
        ...tcpFlag,
        'external-name': { type: 'string', value: '', required: true, help: 'External name of service' },
      },
      build(context, name) {
        const externalName = context.flags.string('external-name')
        if (dns1123SubdomainErrors(externalName).length > 0) fail(`invalid service external name ${externalName}`)
        const ports = context.flags.has('tcp') ? portsOf(context) : []
        return object(name, 'ExternalName', ports, { externalName })
      },
    }),
    service('loadbalancer', 'LoadBalancer', {
      usage: '[--tcp=port:targetPort]',
      flags: tcpFlag,
      build: (context, name) => object(name, 'LoadBalancer', portsOf(context), {}),
    }),
    service('nodeport', 'NodePort', {
      usage: '[--tcp=port:targetPort]',
      flags: { ...tcpFlag, 'node-port': { type: 'int', value: '0', help: 'The port on each node' } },
      build(context, name) {
        const nodePort = context.flags.int('node-port')
        const ports = portsOf(context).map((port) => (nodePort > 0 ? { ...port, nodePort } : port))
        return object(name, 'NodePort', ports, {})
      },
    }),
  ],
}

function service(
  name: string,
  type: string,
  { usage, flags, build }: Pick<Generator, 'usage' | 'flags' | 'build'>,
): Command {
  return generator({
    name,
    short: `Create a ${type} service`,
    usage: `NAME ${usage} [--dry-run=server|client|none] [options]`,
    resource: serviceKind,
    savesConfig: false,
    failure: `failed to create ${type} service: `,
    ...(flags ? { flags } : {}),
    build,
  })
}

function object(name: string, type: string, ports: readonly JsonObject[], more: JsonObject): JsonObject {
  const labels = { app: name }
  return {
    kind: 'Service',
    apiVersion: 'v1',
    metadata: { name, labels },
    spec: {
      ...(ports.length > 0 ? { ports } : {}),
      selector: labels,
      ...(more['clusterIP'] ? more : {}),
      type,
      ...(more['clusterIP'] ? {} : more),
    },
    status: { loadBalancer: {} },
  }
}

function portsOf(context: Context): JsonObject[] {
  const specs = context.flags.all('tcp')
  if (specs.length === 0) fail('at least one tcp port specifier must be provided')
  return specs.map((spec) => {
    const [port = '', target = port] = spec.split(':')
    return {
      name: spec.replaceAll(':', '-'),
      protocol: 'TCP',
      port: portNumber(port),
      targetPort: spec.includes(':') ? checkedTarget(target) : targetOf(target),
    }
  })
}

function portNumber(text: string): number {
  if (!/^\d+$/.test(text)) fail(`strconv.ParseUint: parsing "${text}": invalid syntax`)
  const port = Number(text)
  return port <= 65535 ? port : fail(`strconv.ParseUint: parsing "${text}": value out of range`)
}

function checkedTarget(text: string): number | string {
  const isNumber = /^[-+]?\d+$/.test(text) && Number.isSafeInteger(Number(text))
  const target = isNumber ? Number(text) : text
  const errors = typeof target === 'number' ? portNumberErrors(target) : portNameErrors(target)
  return errors.length > 0 ? fail(errors.join(',')) : target
}

/** A number, or the name of a container's port. */
export function targetOf(text: string): number | string {
  return /^\d+$/.test(text) ? Number(text) : text
}
