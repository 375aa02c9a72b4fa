import { expect, it } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { invoke } from '../testing/invoke.ts'
import { pageCommand } from './page.ts'
import { runManifestsCommand } from './run.ts'
import { serveCommand } from './serve.ts'
import { simulateCommand } from './simulate.ts'

it('prints the version', async () => {
  expect(await invoke('--version')).toEqual({ code: 0, stdout: `${manifest.version}\n`, stderr: '' })
})

it.each(['serve', 'run', 'simulate', 'render', 'export'])('has help for %s', async (name) => {
  expect((await invoke('--help')).stdout).toContain(`wheelhouse ${name}`)
  for (const line of [`${name} --help`, `${name} -h`, `help ${name}`])
    expect(await invoke(line)).toEqual({
      code: 0,
      stdout: expect.stringContaining(`Usage: wheelhouse ${name}`),
      stderr: '',
    })
})

it('keeps the defaults of version 0.1', () => {
  const cluster = { nodes: '3', topology: 'single', seed: '1' }
  expect(pageCommand.flags).toMatchObject({ port: '4173' })
  expect(serveCommand.flags).toMatchObject({ ...cluster, port: '8001', speed: '1', address: '127.0.0.1' })
  expect(runManifestsCommand.flags).toMatchObject({ ...cluster, until: '120s', speed: 'max', o: 'wide' })
  expect(simulateCommand.flags).toMatchObject({ first: '1', topology: 'random', faults: 'all' })
})

it.each([
  ['server', 'unknown command "server"'],
  ['--prot 1', 'unknown flag --prot'],
  ['--port', '--port needs a value'],
  ['--port=', '--port must be an integer from 0 to 65535, got ""'],
  ['serve --port 70000', '--port must be an integer from 0 to 65535'],
  ['serve now', 'unexpected argument "now"'],
  ['serve --data --allow-remote', '--data needs a value'],
  ['serve --nodes 1.5', '--nodes must be an integer from 0 to 1000'],
  ['serve --topology ring', '--topology must be one of single, minikube, kind, stacked, external, cloud'],
  ['serve --speed 0', '--speed must be a number'],
  ['serve --address 0.0.0.0', 'Use --allow-remote'],
  ['serve --allow-remote=false', '--allow-remote takes no value'],
  ['serve --allow-origin ui.example', 'must be a URL'],
  ['run', 'at least one file'],
  ['run missing.yaml', 'cannot read missing.yaml: no such file'],
  ['run a --until 5', '--until must be a duration'],
  ['run a --seed x', '--seed must be an integer'],
  ['run a --speed fast', '--speed must be a positive number or max'],
  ['run a -o=yaml', '-o must be one of wide, json, trace, got "yaml"'],
  ['simulate --canary x', '--canary must be one of'],
  ['simulate --faults gremlins', 'gremlins'],
  ['simulate --seeds 0', '--seeds must be an integer from 1'],
  ['export', 'exactly one directory'],
  ['export site --widget --ask-to-resume', '--ask-to-resume is for the site'],
  ['export a.zip --scorm link --ask-to-resume', '--ask-to-resume is for the site'],
])('rejects "%s"', async (line, message) => {
  const { code, stdout, stderr } = await invoke(line)
  expect([code, stdout]).toEqual([2, ''])
  expect(stderr.split('\n')[0]).toContain(message)
})

it.each(['run', 'check'])('%s names a missing file without its usage text', async (name) => {
  expect(await invoke(`${name} missing.yaml`)).toMatchObject({
    code: 2,
    stderr: 'error: cannot read missing.yaml: no such file or directory\n',
  })
})
