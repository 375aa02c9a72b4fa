// Commands of kubectl that need no server: plugin, options and alpha.

import type { Command } from '../command.ts'
import { CommandError } from '../errors.ts'
import { globalHelp } from '../help.ts'
import { listPlugins } from '../plugins/list-plugins.ts'

export const plugin: Command = {
  name: 'plugin',
  short: `Provides utilities for interacting with plugins.

 Plugins are programs named kubectl-… that lie in a folder of the PATH.`,
  usage: '[flags] [options]',
  subcommands: [
    {
      name: 'list',
      short: "List all visible plugin executables on a user's PATH",
      usage: '[flags] [options]',
      flags: { 'name-only': { type: 'bool', value: 'false', help: 'Display only the name of each plugin' } },
      run: async (context) => listPlugins(context),
    },
  ],
}

export const options: Command = {
  name: 'options',
  short: 'The following options can be passed to any command:',
  hidden: true,
  flagError: (_, message) => new CommandError(`error: ${message}\nRun 'kubectl options' without flags.`),
  async run({ out }) {
    out(globalHelp(options.short))
  },
}

export const alpha: Command = {
  name: 'alpha',
  short: 'Commands for features in alpha',
  hidden: true,
  async run({ err }) {
    err('No alpha commands are available in this version of kubectl\n')
  },
}
