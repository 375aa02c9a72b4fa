export const relations = {
  title: 'Relations',
  nothing: 'See an object’s owners, dependents, Services and nodes.',
  nothingHint: 'Select a pod, Deployment, Service or node in the diagram or the object table.',
  alone: 'This object has no owners or dependents, and no Service routes to it.',
  list: 'Relations as a list',
  more: (n: number) => `and ${n} more`,
  card: (kind: string, name: string, state: string) => (state === '' ? `${kind} ${name}` : `${kind} ${name}: ${state}`),
  endpoints: (n: number) => (n === 1 ? '1 endpoint' : `${n} endpoints`),
  key: { owns: 'owns', leads: 'routes to', runs: 'runs on' },
  sentence: {
    owns: (from: string, to: string) => `${from} owns ${to}`,
    leads: (from: string, to: string) => `${from} routes to ${to}`,
    runs: (from: string, to: string) => `${from} runs on ${to}`,
  },
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  fit: 'Fit to view',
}
