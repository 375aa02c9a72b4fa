export const noEffect = {
  label: 'Skipped settings',
  heading: 'These settings have no effect in this simulation. The rest keeps running.',
}
