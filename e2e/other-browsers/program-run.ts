import { execFileSync } from 'node:child_process'

/** It prints what could depend on the JavaScript engine, its stack size or the time zone. */
const program = `let depth = 0
const recurse = () => { depth++; recurse() }
try { recurse() } catch (error) { console.log(error.name, depth) }
const values = () => [Date(), new Date(2026, 6, 1), Math.random(), Math.sin(1e22), Math.pow(1.1, 77.7), performance.now()]
require('express')().get('/', (_, response) => response.json(values())).listen(3000, async () => {
  console.log(await (await fetch('http://localhost:3000')).text())
  process.exit()
})`

const line = `kubectl run app --image=node:24-alpine --restart=Never -- sh -c 'cd /tmp && npm i express && node -e "$0"' "$(cat app.js)" &&
    kubectl wait pod/app --for=jsonpath={.status.phase}=Succeeded; kubectl logs app | tee output`

/** Playwright's loader is too slow for the simulation's source, so this runs in a process of its own. */
const script = `import { createCluster } from './cli/node-sdk.ts'
const cluster = await createCluster({ nodes: 1 })
await cluster.writeFile('app.js', process.argv[1])
const { stdout, stderr } = await cluster.exec(process.argv[2])
if (!/RangeError.*GMT.0000/s.test(stdout)) throw new Error(stdout + stderr)
console.log(await cluster.save())`

let saved: string | undefined

/** A run that Node.js saved. The output is in a file, which a replay compares with the checkpoint's. */
export function programRun(): string {
  const loader = Reflect.get(process.features, 'typescript') ? [] : ['--import', 'tsx']
  saved ??= execFileSync(process.execPath, [...loader, '--input-type=module', '-e', script, program, line], {
    encoding: 'utf8',
  })
  return saved
}
