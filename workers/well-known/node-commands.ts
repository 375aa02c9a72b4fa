export const nodeCommands: readonly string[] = ['node', 'npm', 'npx', 'yarn']

/** The version of Node.js in the distributions' packages. */
export const packagedNodeVersion = '22.21.1'
