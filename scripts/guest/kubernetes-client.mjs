// Splits @kubernetes/client-node by API group. All groups together would take 35 MB in each process.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../tools.mjs'

const generated = './node_modules/kubernetes-client-2/dist/gen'
const sharedFiles = 'apis/baseapi apis/exception configuration http/http models/ObjectSerializer rxjsStub util'.split(
  ' ',
)
const client = '@kubernetes/client-node@2'

function classesOf(file, prefix) {
  const text = readFileSync(join(root, generated, 'types', file), 'utf8').replace(/\/\*\*[\s\S]*?\*\//g, '')
  const pattern = new RegExp(`^export (class ${prefix}(\\w+) [\\s\\S]*?^})`, 'gm')
  return new Map([...text.matchAll(pattern)].map(([, code, name]) => [name, code]))
}

export function kubernetesClient() {
  const [outer, inner] = [classesOf('ObjectParamAPI.js', 'Object'), classesOf('ObservableAPI.js', 'Observable')]
  const groups = [...outer.keys()]
  const groupSource = (name) => `
    import { ${name}RequestFactory, ${name}ResponseProcessor } from '${generated}/apis/${name}.js'
    import { from, map, mergeConfiguration, mergeMap, of } from 'shared-by-groups'
    ${inner.get(name)}
    export default ${outer.get(name)}`
  const lazyClasses = `
    import { loadUnit, provideUnit } from '../../../../../guest/core/units.ts'
    ${sharedFiles.map((file, index) => `import * as part${index} from '../${file}.js'`).join('\n')}
    provideUnit('shared-by-groups', { ${sharedFiles.map((_, index) => `...part${index}`).join()} })
    const lazy = (name) => {
      const load = () => loadUnit('${client}/' + name).default
      return new Proxy(function () {}, {
        construct: (_, args, target) => Reflect.construct(load(), args, target),
        get: (_, key) => load()[key],
      })
    }
    ${groups.map((name) => `export const Object${name} = lazy('${name}')`).join('\n')}`
  const plugin = {
    name: 'kubernetes-client',
    setup({ onLoad, onResolve }) {
      const shared = { path: 'shared-by-groups', external: true }
      onLoad({ filter: /ObjectParamAPI\.js$/ }, () => ({ contents: lazyClasses }))
      onResolve({ filter: /^shared-by-groups$/ }, () => shared)
      onResolve(
        { filter: new RegExp(`/(${sharedFiles.map((file) => file.split('/').at(-1)).join('|')})\\.js$`) },
        (found) => (/gen.apis.\w+Api\.js$/.test(found.importer) ? shared : undefined),
      )
    },
  }
  return { sources: Object.fromEntries(groups.map((name) => [`${client}/${name}`, groupSource(name)])), plugin }
}
