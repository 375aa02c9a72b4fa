export const recovery = {
  opening: 'Opening the run…',
  cancel: 'Cancel',
  workerStopped: 'The simulation stopped before it could respond.',
  stopped: {
    hung: 'This run makes the simulation hang.',
    crashed: 'This run crashed the simulation.',
    canceled: 'Opening was canceled. The run is unchanged.',
  },
  lastInput: 'Last input:',
  dropLastInput: 'Reopen without the last input',
  retry: 'Try again',
  save: 'Save as a file',
  reload: 'Reload',
  rejected: (message: string) => `Not applied: ${message}`,
  runUnsaved: 'Browser storage is full or unavailable, so this run is not being saved.',
  freeSpace: 'Delete old runs',
  filesUnsaved:
    'Your manifests are not being saved: browser storage is full or unavailable, or a file exceeds 1 MB. Download them from the Files menu.',
  chunkMissing: 'Part of Wheelhouse could not be loaded. The site may have been updated, or you may be offline.',
  pageFailed: 'Wheelhouse could not be displayed',
  pageFailedHint: 'Check your connection and reload. Your saved runs and manifests are not affected.',
}
