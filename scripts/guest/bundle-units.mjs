// Bundles what a program can require. Each unit is one CommonJS text, which a process compiles when it first needs it.
import { readdirSync } from 'node:fs'
import { builtinModules } from 'node:module'
import { join, relative, resolve } from 'node:path'
import { build } from 'esbuild'
import { root } from '../tools.mjs'

/** The units that are files of a directory of guest/, by their names. A dot in a file's name stands for a slash. */
export function unitsIn(directory, prefix) {
  const files = readdirSync(join(root, 'guest', directory)).filter((file) => file.endsWith('.ts'))
  return Object.fromEntries(
    files.map((file) => [
      prefix + file.slice(0, -3).replaceAll('.', '/'),
      `module.exports = require('./guest/${directory}/${file}').default`,
    ]),
  )
}

/** Dependencies of the bundled packages that need V8 or sockets, and that guest/shims replaces. */
const shims = /^(depd|iconv-lite|undici)$/
/** Dependencies for features that do not work here. They report that when they are called. */
const omitted =
  /^(abort-controller|hpagent|https-proxy-agent|isomorphic-ws|jsonpath-plus|openid-client|socks|socks-proxy-agent|stream-buffers|supports-color|tar-fs)$/

const guestPath = (path) => relative(join(root, 'guest'), path).replaceAll('\\', '/')

const links = (sources) => ({
  name: 'links',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^unit:/ }, ({ path }) => ({ path: path.slice(5), namespace: 'unit' }))
    onLoad({ filter: /./, namespace: 'unit' }, ({ path }) => ({ contents: sources[path], resolveDir: root }))
    onResolve({ filter: shims }, ({ path }) => ({ path: `shim:${path}`, external: true }))
    // It patches the internals of fs, against a shortage of descriptors that cannot happen here.
    onResolve({ filter: /^graceful-fs$/ }, () => ({ path: 'node:fs', external: true }))
    onResolve({ filter: omitted }, ({ path }) => ({ path: `omitted:${path}`, external: true }))
    // As in Node.js, `buffer/` is the package and `buffer` is the built-in module.
    onResolve({ filter: /^(node:)?\w+(\/\w*)?$/ }, ({ path }) => {
      const name = path.replace(/^node:|(?<=^process)\/$/, '')
      return builtinModules.includes(name) && name !== 'punycode' ? { path: `node:${name}`, external: true } : undefined
    })
    onResolve({ filter: /\.ts$/, namespace: 'file' }, ({ path, importer, resolveDir }) => {
      const [, directory, name] = /^(core|modules|web)\/([\w.-]+)\.ts$/.exec(guestPath(resolve(resolveDir, path))) ?? []
      if (!directory || guestPath(importer).startsWith('core/')) return undefined
      return { path: { core: 'core', modules: `node:${name}`, web: `web:${name}` }[directory], external: true }
    })
  },
})

/** `sources` has each unit's entry code. Returns the units' texts, and the directories of the packages in them. */
export async function bundleUnits(sources, plugins = []) {
  const names = Object.keys(sources)
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: names.map((name, index) => ({ in: `unit:${name}`, out: String(index) })),
    outdir: 'units',
    bundle: true,
    write: false,
    metafile: true,
    format: 'cjs',
    platform: 'neutral',
    mainFields: ['main'],
    conditions: ['node'],
    target: 'es2023',
    // Names stay, because stack traces and console.log show them.
    minifyWhitespace: true,
    minifySyntax: true,
    // QuickJS finds the column of each function by reading its line from the start.
    lineLimit: 200,
    legalComments: 'none',
    logLevel: 'error',
    tsconfigRaw: {},
    plugins: [...plugins, links(sources)],
  })
  return {
    units: Object.fromEntries(outputFiles.map(({ path, text }) => [names[/(\d+)\.js$/.exec(path)[1]], text])),
    directories: Object.keys(metafile.inputs).flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []),
  }
}
