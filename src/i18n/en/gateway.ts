export const gateway = {
  routing: 'Routing',
  gatewayClass: 'Class',
  listeners: 'Listeners',
  gateways: 'Gateways',
  anyHost: 'any host',
  states: { accepted: 'Accepted', pending: 'Pending', rejected: 'Not accepted' },
  noRoutes: 'No HTTPRoute names this Gateway in its parentRefs, so every request gets a 404.',
  pending: 'No controller has handled this route. Check that its Gateway exists and has a running controller.',
  notProgrammed: (className: string) =>
    `This Gateway is not serving traffic. It needs the GatewayClass ${className}, a running controller and a valid listener; its conditions say what is missing.`,
  precedence: 'The most specific match wins: by host, then path, method, headers and query parameters.',
  gatewaysAndServices: 'Gateways, Services',
  chip: (name: string, listeners: readonly string[], isProgrammed: boolean) =>
    `Gateway ${name}, ${listeners.join(', ')}${isProgrammed ? '' : ', not programmed'}`,
}
