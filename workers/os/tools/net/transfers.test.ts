import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import type { Dns } from '#workers/protocols/dns.ts'
import type { Http, HttpResponse } from '#workers/protocols/http.ts'
import { noticeHeader } from '#workers/protocols/internet.ts'
import { sandbox } from '../testing/sandbox.ts'

const binary = '\x7fELF\0\udcff\n'
const site = 'localhost:8080'
const pages: Readonly<Record<string, HttpResponse>> = {
  '/moved': { status: 302, headers: { location: 'tool' }, body: 'Found' },
  '/loop': { status: 301, headers: { location: '/loop' }, body: '' },
  '/tool': { status: 200, headers: {}, body: binary },
  '/missing': { status: 404, headers: { [noticeHeader]: 'Not here.' }, body: 'Not Found' },
}

async function bash(script: string, files: Record<string, string> = {}): Promise<string> {
  return (await sandbox(files)).run(['bash', '-c', `exec 2>&1; ${script}`])
}

beforeAll(async () => {
  const { start } = await sandbox()
  start((host) => {
    host.network.listen<Http>('http', 8080, (exchange) => {
      const { method, path, headers, body } = exchange.request
      const echo = [method, path, headers['authorization'], headers['x-a'], body].filter(Boolean).join(' ')
      if (path !== '/silent') exchange.respond(pages[path] ?? { status: 200, headers: {}, body: `${echo}\n` })
    })
    return host.signal().wait()
  })
})

describe('curl', () => {
  it('tests a port with telnet://, and stays connected after its input has ended', async () => {
    expect(await bash(`curl -v -m 1 telnet://${site} </dev/null; echo $?`)).toBe(
      '*   Trying 127.0.0.1:8080...\n* Connected to localhost (127.0.0.1) port 8080\ncurl: (28) Time-out\n28\n',
    )
    expect(await bash('curl telnet://localhost; echo $?')).toMatch(
      /^curl: \(7\) Failed to connect to localhost port 23 .*\n7\n$/,
    )
    expect(await bash(`printf 'GET /a HTTP/1.0\\n\\n' | curl telnet://${site}; echo $?`)).toMatch(
      /200 OK.*GET \/a\n0\n$/s,
    )
  })

  it('follows redirects only with -L, and saves binary bodies unchanged', async () => {
    const { fs, run } = await sandbox()
    expect(await run(['curl', `${site}/moved`, '-w', ' %{http_code}'])).toBe('Found 302')
    expect(await run(['curl', '-fsSLO', `${site}/moved`, '-w', '%{url_effective} %{size_download}'])).toBe(
      `http://${site}/tool 7`,
    )
    expect(fs.readFile('moved')).toBe(binary)
  })

  it.each(['-b', '-c'])('says that the cookie file of %s is unsupported, even when silent', async (option) => {
    expect(await bash(`curl -s ${option} jar ${site}`)).toContain('not supported in this simulation')
  })

  it('sends methods, headers, credentials and data', async () => {
    expect(
      await bash(
        `curl -u a:b -H 'X-A: 1' -d x=1 -d @f ${site}; curl -G --data-urlencode 'q=a&b' ${site}; curl -XPUT ${site}`,
        { f: 'y=2\n' },
      ),
    ).toBe('POST / Basic YTpi 1 x=1&y=2\nGET /?q=a%26b\nPUT /\n')
  })

  it.each([
    [`-fs ${site}/missing`, 'Not here.\n[22]'],
    [`-sS -L --max-redirs 3 ${site}/loop`, 'curl: (47) Maximum (3) redirects followed\n[47]'],
    [`-s -m 2 -w '%{http_code}' ${site}/silent`, '000[28]'],
    ['-s localhost:1', '[7]'],
    [`-s -o /etc/tool ${site}/tool`, '[23]'],
    ['ftp://localhost', 'curl: (1) Protocol "ftp" not supported\n[1]'],
  ])('fails with %s', async (args, output) => {
    expect(await bash(`curl ${args}`)).toBe(output)
  })

  it('reports a timeout during name lookup', async () => {
    const { fs, start, run } = await sandbox()
    const root = fs.with({ credentials: { uid: 0, gid: 0, groups: [] } })
    const original = root.tryRead('/etc/resolv.conf') ?? ''
    onTestFinished(() => root.writeFile('/etc/resolv.conf', original))
    root.writeFile('/etc/resolv.conf', 'nameserver 127.0.0.1\n')
    start((host) => {
      host.network.listen<Dns>('dns', 53, () => {})
      return host.clock.sleep(2500)
    })
    expect(await run(['curl', '-sSm', '2', 'orders'])).toBe(
      'curl: (28) Resolving timed out after 2000 milliseconds\n[28]',
    )
  })
})

it('wget follows redirects, keeps earlier downloads and reports HTTP errors', async () => {
  expect(
    await bash(
      `wget -q ${site}/tool ${site}/tool; wget -qO- ${site}/moved | cmp - tool.1; ls; wget -q ${site}/missing`,
    ),
  ).toBe('tool\ntool.1\nNot here.\n[8]')
})

describe('ssh', () => {
  it('takes options before and after the host, and a script on standard input', async () => {
    const script = "ssh -q -o StrictHostKeyChecking=no root@localhost -n -- id -un; ssh -T localhost <<< 'pwd; exit 3'"
    expect(await bash(script)).toBe('root\n/root\n[3]')
  })

  it("logs in with the account's permissions", async () => {
    expect(
      await bash(
        'ssh localhost "useradd -m guest; mkdir /home/guest/.ssh; echo key > /home/guest/.ssh/authorized_keys"; ssh -l guest localhost pwd; scp f guest@localhost:/etc; ssh nobody@localhost id',
        { f: '' },
      ),
    ).toBe(
      '/home/guest\nscp: dest open "/etc/f": Permission denied\nnobody@localhost: Permission denied (publickey).\n[255]',
    )
  })

  it('rejects a setting that it does not implement', async () => {
    expect(await bash('ssh -o ProxyJump=a localhost id')).toBe(
      "ssh: the option 'ProxyJump' is not supported in this simulation.\n[255]",
    )
  })
})

it('scp copies trees both ways, with modes and wildcards', async () => {
  const script =
    'chmod 700 d/run; scp -r d localhost:~/copied; mkdir back; scp -r "localhost:copied/*" back; diff -r d back; stat -c %a back/run; scp localhost:copied .'
  expect(await bash(script, { 'd/run': binary, 'd/sub/a': 'a' })).toBe('700\nscp: copied: not a regular file\n[1]')
})
