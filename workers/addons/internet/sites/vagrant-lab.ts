// The repository of a book whose provisioning scripts clone it. It holds our own Vagrant example, and nothing of the book.
import type { Download } from '../download.ts'
import { githubRepository } from '../github.ts'
import { vagrantExample } from '../vagrant-example.ts'

export const vagrantLabSites: readonly Download[] = githubRepository({
  name: 'sysnet4admin/_Book_k8sInfra',
  defaultBranch: 'main',
  files: () => Object.fromEntries(Object.entries(vagrantExample).map(([name, text]) => [`ch3/3.1.3/${name}`, text])),
})
