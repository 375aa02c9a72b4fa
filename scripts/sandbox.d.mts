export function sandboxed(
  command: readonly string[],
  paths: { readonly cwd: string; readonly readable?: readonly string[]; readonly writable?: readonly string[] },
): [file: string, args: string[]]
