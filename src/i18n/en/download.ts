export const download = {
  title: 'Download a real file?',
  fromCommand: (program: string, machine: string) =>
    `${program} on ${machine} asks for a file that the simulation does not have:`,
  fromContainer: (program: string, machine: string) =>
    `${program} in a container on ${machine} asks for a file that the simulation does not have:`,
  source: 'It would be fetched from:',
  note: (site: string) =>
    `Your browser requests it without cookies, and the file is saved with this run. “Allow this site” covers ${site} until you reload or open another run.`,
  deny: 'Don’t allow',
  allowSite: 'Allow this site',
  allowOnce: 'Allow once',
  fetching: 'Downloading',
  cancel: 'Cancel',
  close: 'Close',
}
