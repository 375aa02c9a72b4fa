// The large text tools, which are the same in every shell, as commands of a container. Brought in when first used.
import type { Tool, ToolIo } from '../../tools/tool.ts'
import type { CommandScope, ShellCommand } from './command.ts'
import { isFolder, listFolder, makeFolder, readFile, removeTree, writeFile } from './file-tree.ts'

export const tar: ShellCommand = async (args, scope) => {
  const { tar: run } = await scope.host.load(() => import('../../tools/tar.ts'))
  const files = {
    isFolder: (path: string) => isFolder(scope, path),
    listFolder: (path: string) => listFolder(scope, path),
    makeFolder: (path: string) => makeFolder(scope, path),
  }
  return run({ ...ioOf(args, scope), ...files }, 'busybox')
}

export function lateTool(load: () => Promise<Tool>): ShellCommand {
  return async (args, scope) => {
    const tool = await scope.host.load(load)
    return tool(ioOf(args, scope))
  }
}

function ioOf(args: readonly string[], scope: CommandScope): ToolIo {
  return {
    args,
    read: () => scope.stdin.readLine(),
    readFile: (path) => readFile(scope, path),
    writeFile: (path, text) => writeFile(scope, path, text),
    removeFile: (path) => removeTree(scope, path),
    out: scope.stdout,
    err: scope.stderr,
    env: scope.env,
    nowMs: scope.host.clock.unixMs(),
  }
}
