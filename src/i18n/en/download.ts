export const download = {
  title: 'Download a real file?',
  fromCommand: (program: string, machine: string) =>
    `${program} on ${machine} asks for a file that the simulation does not have:`,
  fromContainer: (program: string, machine: string) =>
    `${program} in a container on ${machine} asks for a file that the simulation does not have:`,
  fromGit: (machine: string) => `git on ${machine} asks for a repository that the simulation does not have:`,
  fromLesson: (title: string) => `The lesson “${title}” is running a script.`,
  cloneSource: (hosts: string) => `Its files would be fetched from: ${hosts}`,
  files: (count: number) => `Files so far: ${count}`,
  source: 'It would be fetched from:',
  note: (site: string) =>
    `Your browser requests it without cookies, and the file is saved with this run. “Allow this site” covers ${site} until you reload, open another run or withdraw it in Preferences.`,
  deny: 'Don’t allow',
  allowSite: 'Allow this site',
  allowOnce: 'Allow once',
  fetching: 'Downloading',
  cancel: 'Cancel',
  close: 'Close',
}
