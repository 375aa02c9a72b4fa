// The subcommands that docker, nerdctl and podman share.
import type { Command as CobraCommand } from '../../lib/cobra/command.ts'
import { type Entry, fromTable } from '../../lib/cobra/command-table.ts'
import type { Client, Command, Commands } from './client.ts'
import { imageCommands } from './images.ts'
import { build, commit, exportContainer, history } from './layers.ts'
import { lifecycleCommands } from './lifecycle.ts'
import { pruneBuildCache, pruneImages } from './prune.ts'
import { registryCommands } from './registry.ts'
import { inspect, reportCommands } from './reports.ts'

const { ps, ...otherReports } = reportCommands
const { images, rmi, ...otherImageCommands } = imageCommands
const { pull, push } = registryCommands
const containerCommands = { ...lifecycleCommands, commit, export: exportContainer }

export const imageGroup = {
  ...otherImageCommands,
  build,
  history,
  pull,
  push,
  prune: pruneImages,
  'ls|list': images,
  'rm|remove': rmi,
  inspect: inspect('image'),
} as Commands

export const sharedCommands: Commands = {
  ...containerCommands,
  ...reportCommands,
  ...imageCommands,
  ...registryCommands,
  build,
  history,
  inspect: inspect(),
  container: {
    commands: { ...containerCommands, ...otherReports, 'ls|list|ps': ps, inspect: inspect('container') } as Commands,
  },
  image: { commands: imageGroup },
  'builder|buildx': { commands: { build, prune: pruneBuildCache } },
}

/** The commands with the flags that the named client has. */
export function commandTree(name: Client['name'], root: Entry<Client>): CobraCommand<Client> {
  return fromTable(name, root, (entry) => {
    const { flags = '', ownFlags } = entry as Command
    const own = ownFlags?.[name] ?? ''
    // With podman's --all, no name is needed.
    return { ...entry, flags: `${flags} ${own}`, ...(/(^| )a\|all:/.test(own) && { argCount: [0] }) }
  })
}
