export const noEffect = {
  label: 'Skipped settings',
  heading: 'These settings have no effect in this simulation. The rest keeps running.',
  programsLabel: 'Interrupted programs',
  reset:
    'This run opened from a checkpoint, so these programs started again and their variables were reset. Files and objects are unchanged.',
  stopped:
    'These programs stalled the simulation and were stopped. The rest of the run is unchanged. Fix them, then deploy or run them again.',
}
