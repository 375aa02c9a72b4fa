export const gateway = {
  gatewaysAndServices: 'Gateways, Services',
  chip: (name: string, listeners: readonly string[], isProgrammed: boolean) =>
    `Gateway ${name}, ${listeners.join(', ')}${isProgrammed ? '' : ', not programmed'}`,
}
