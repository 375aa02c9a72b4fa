// Building images with Docker and Podman, and moving them through archives and registries into pods.
// The tests share one cluster and run in order.
import { beforeAll, describe, expect, it } from 'vitest'
import { posixQuote } from '../os/shell/syntax/quoting.ts'
import { TestRun } from '../playground/saved/testing/test-run.ts'

let run: TestRun

const on = (machine: string) => (line: string) => run.sh(`ssh ${machine} ${posixQuote(line)}`)
const [builder, other] = [on('worker-1'), on('worker-2')]
const write = (path: string, ...lines: string[]) => `printf '%s\\n' ${lines.map(posixQuote).join(' ')} > ${path}`
const build = (flags: string, ...lines: string[]) => builder(`${write('app/Dockerfile', ...lines)}; ${flags} app`)
const pod = (name: string, image: string, spec: object = {}) =>
  `kubectl run ${name} --image=${image} --restart=Never --overrides='${JSON.stringify({ spec: { nodeName: 'worker-2', ...spec } })}' >/dev/null; sleep 15`
const failureOf = (name: string) => `kubectl events --for pod/${name} --types Warning`

beforeAll(async () => {
  run = await TestRun.start(2)
  await builder(`apt-get update; apt-get install -y docker.io podman; mkdir -p app/src; echo baked > app/note
    echo one > app/src/a.txt; echo secret > app/src/b.env; echo '**/*.env' > app/.dockerignore`)
}, 180_000)

describe('docker build', () => {
  it('builds an image that runs with the copied file', async () => {
    const id = await build('docker build -q -t note:1', 'FROM busybox', 'COPY note /note', 'CMD ["cat", "/note"]')
    expect(id).toMatch(/^sha256:[0-9a-f]{64}$/)
    expect(await builder('docker run --rm note:1; docker images --format {{.Repository}}')).toBe('baked\nnote')
  })

  it('builds the same image when the run is replayed', async () => {
    const replay = await TestRun.open(await run.api.recording())
    expect(replay.replayed).toBe('same')
    expect(await replay.sh('ssh worker-1 docker images -q')).toBe(await builder('docker images -q'))
  })

  const stages = [
    'ARG BASE=alpine',
    'FROM $BASE AS first',
    'ARG V=1',
    'COPY src /src',
    'RUN echo v$V > /src/version',
    'FROM alpine AS unused',
    'RUN false',
    'FROM $BASE',
    'RUN addgroup -S app && adduser -S -u 1234 -G app app && rm /etc/apk/repositories && truncate -s 5M /big',
    'COPY --from=first --chown=app /src /app/',
    'ENV GREETING="hello there"',
    'USER app',
    'WORKDIR /app',
    'ENTRYPOINT ["sh", "-c"]',
    'CMD ["echo $GREETING $V $(id -u) $PWD * $(cat version) $(stat -c %U version) $(stat -c %s /big) $(ls /etc/apk)"]',
  ]

  it('applies stages, arguments and .dockerignore, and skips a stage that nothing needs', async () => {
    await build('docker build -t stages --build-arg V=7', ...stages)
    expect(await builder('docker run --rm stages')).toBe('hello there 1234 /app a.txt version v7 app 5242880')
  })

  it('validates and stores the flags of HEALTHCHECK', async () => {
    const check = (flags: string) =>
      `${write('Dockerfile', 'FROM busybox', `HEALTHCHECK ${flags} CMD true`)}; docker build -t health .`
    const inDirectory = (line: string) => builder(`mkdir -p health; cd health; ${line}`)
    expect(await inDirectory(check('--interval=banana'))).toContain('time: invalid duration "banana"')
    expect(await inDirectory(check('--retries=-1'))).toContain('--retries cannot be negative (-1)')
    await inDirectory(check('--interval=5s --retries=9'))
    expect(
      await builder("docker inspect --format '{{json .Config.Healthcheck}}' health; docker rmi health >/dev/null").then(
        JSON.parse,
      ),
    ).toEqual({
      Test: ['CMD-SHELL', 'true'],
      Interval: 5e9,
      Retries: 9,
    })
  })

  it('reuses layers up to the first change', async () => {
    const cachedSteps = async (flags: string) => (await builder(`docker build ${flags} app`)).match(/CACHED/g)?.length
    expect(await cachedSteps('--build-arg V=7')).toBe(5)
    expect(await cachedSteps('--build-arg V=8')).toBe(2)
    expect(await cachedSteps('--no-cache')).toBeUndefined()
    expect(await builder("docker history --format '{{.Size}} {{.CreatedBy}}' stages")).toMatch(/^0B USER app$/m)
  })

  it.each([
    [['CMD echo $HOME'], '', '/root'],
    [['ENTRYPOINT ["echo", "a"]', 'CMD ["b"]'], 'c', 'a c'],
    [['ENTRYPOINT echo a', 'CMD ["b"]'], 'c', 'a'],
    [['ENTRYPOINT ["echo", "no inherited CMD"]'], '', 'no inherited CMD'],
    [['COPY note src/*.txt /bin/'], 'cat /usr/bin/note /bin/a.txt', 'baked\none'],
    [['COPY --chmod=+x note /a', 'COPY --chmod=go-r,u+X note /b'], 'stat -c %a /a /b', '755\n600'],
    [['COPY <<EOF /a', 'x', 'EOF', 'RUN <<EOF', 'echo y >> /a', 'EOF'], 'cat /a', 'x\ny'],
  ])('runs %j with %j', async (lines, args, output) => {
    await build('docker build -t form', 'FROM busybox', ...lines)
    expect(await builder(`docker run --rm form ${args}`)).toBe(output)
  })

  it.each([
    [['FROM alpine', 'RUN exit 3'], 'process "/bin/sh -c exit 3" did not complete successfully: exit code: 3'],
    [['FROM alpine', 'COPY src/b.env /'], '"/src/b.env": not found'],
    [['FROM alpine', 'COPY ../.profile /'], '"/.profile": not found'],
    [['FROM alpine', 'USER bob', 'RUN id'], 'unable to find user bob'],
    [['FROM alpine', 'RUN ecoh hi'], 'exit code: 127'],
    [['FROM alpine', 'RUN pip install flask'], 'exit code: 127'],
    [['FROM python', 'RUN pip install -r absent.txt'], 'Could not open requirements file'],
    [['FROM golang', 'RUN go build .', 'RUN exit 3'], 'exit code: 3'],
    [['FROM golang', 'RUN go build . && exit 4'], 'exit code: 4'],
    [['FROM golang', 'RUN go build .', 'COPY absent /'], '"/absent": not found'],
    [['FROM alpine AS a', 'FROM alpine', 'COPY --from=a /absent /'], '"/absent": not found'],
  ])('fails for %j, and leaves nothing behind', async (lines, message) => {
    expect(await build('docker build -t failed', ...lines)).toContain(message)
    expect(await builder('docker ps -aq; docker images -q failed')).toBe('')
  })

  it.each([
    [
      ['FROM python', 'RUN pip install gunicorn && echo rest > /a', 'CMD cat /a; gunicorn'],
      'pip is not supported',
      /^rest\ngunicorn is not simulated/,
    ],
    [
      ['FROM debian', 'RUN apt-get update && apt-get install -y gcc jq', 'CMD jq -n 1+1'],
      'the package gcc is not supported',
      /^2$/,
    ],
    [
      ['FROM acme/runtime:1', 'RUN npm install', 'CMD echo up'],
      'the base image docker.io/acme/runtime:1 is a stand-in, so npm did not run',
      /^up$/,
    ],
    [['FROM alpine', 'RUN apk add gcc jq', 'CMD jq -n 1+1'], 'the package gcc is not supported', /^2$/],
    [
      [
        'FROM golang AS a',
        'RUN go build -o /clock',
        'RUN chmod +x /clock',
        'FROM scratch',
        'COPY --from=a /clock /',
        'CMD ["/clock"]',
      ],
      '/clock is a placeholder',
      /clock is not simulated. A stand-in runs/,
    ],
    [
      [
        'FROM ruby AS a',
        'RUN jekyll build',
        'FROM nginx',
        'COPY --from=a /site /usr/share/nginx/html',
        'CMD cat /usr/share/nginx/html/index.html',
      ],
      '/site is a placeholder',
      /^A stand-in page/,
    ],
  ])('makes a stand-in layer for %j', async (lines, reason, log) => {
    expect(await build('docker build -q -t partial', ...lines)).toContain('The image has stand-in layers')
    expect(await builder('docker build app')).toContain(`WARNING: stand-in layer: ${reason}`)
    expect(await builder('docker history partial')).toContain(`stand-in layer: ${reason}`)
    expect(await builder('id=$(docker run -d partial); sleep 1; docker logs $id; docker rm -f $id >/dev/null')).toMatch(
      log,
    )
  })

  it.each([
    ['node:alpine', 'node', '1000'],
    ['cgr.dev/chainguard/wolfi-base', 'nonroot', '65532'],
  ])('has the user account of %s', async (base, user, uid) => {
    await build(
      'docker build -t user',
      `FROM ${base}`,
      `COPY --chown=${user} note /`,
      `USER ${user}`,
      'CMD id -u; stat -c %u /note',
    )
    expect(await builder('docker run --rm user')).toBe(`${uid}\n${uid}`)
  })

  it.each([
    ['node:22', /^\/usr\/bin\/wget\ngit version/],
    ['node:22-slim', /^[^\n]*git: (command )?not found$/],
  ])('has wget and git only in a full image: %s', async (image, output) => {
    expect(
      await builder(`docker pull -q ${image} >/dev/null; docker run --rm ${image} sh -c 'which wget; git --version'`),
    ).toMatch(output)
  })

  it("warns about a stand-in's port only if EXPOSE does not list it", async () => {
    await build('docker build -t exposed', 'FROM python', 'EXPOSE 7000', 'CMD ["python", "-m", "shop"]')
    const output = await builder(`docker run -d --name exposed exposed; sleep 1
      docker exec exposed curl -sS localhost:7000 localhost:8000; docker logs exposed; docker rm -f exposed`)
    expect(output.match(/curl: .*|Port \d+ is not declared[^.]*/g)).toEqual([
      'Port 8000 is not declared: the container declares none, and its image exposes 7000',
    ])
  })

  it('commits the files and the command of a container', async () => {
    await builder(`docker run --name c note:1 sh -c 'echo changed > /note'; docker commit -c 'CMD cat /note' c note:2`)
    expect(await builder('docker run --rm note:2; docker run --rm note:1')).toBe('changed\nbaked')
  })
})

describe('podman', () => {
  it('keeps its own images, under localhost', async () => {
    expect(
      await build('podman build -t plain:1', 'FROM docker.io/library/nginx:1.25', 'COPY note /usr/share/nginx/html/'),
    ).toMatch(/^STEP 1\/2: FROM [\s\S]*^COMMIT plain:1\n--> \w{12}\nSuccessfully tagged localhost\/plain:1\n\w{64}$/m)
    expect(await builder('podman images; docker images -q plain')).toMatch(
      /^REPOSITORY.*\nlocalhost\/plain +1 .*\ndocker.io.*$/,
    )
    expect(await builder('podman run -d -p 8080:80 plain:1 >/dev/null; sleep 2; curl -s localhost:8080/note')).toBe(
      'baked',
    )
  })

  it.each([
    ['docker-archive', 'manifest.json'],
    ['oci-archive', 'index.json\noci-layout'],
  ])('saves the format %s, which containerd imports', async (format, files) => {
    await builder(`podman tag plain:1 ${format}; podman save --format ${format} -o a.tar ${format}`)
    expect(await builder('tar tf a.tar | grep -E "^(manifest|index|oci)"')).toBe(files)
    await run.sh('ssh worker-1 cat a.tar | ssh worker-2 ctr -n k8s.io images import -')
    const containers = [{ name: format, image: `localhost/${format}`, imagePullPolicy: 'Never' }]
    expect(
      await run.sh(
        `${pod(format, 'x', { containers })}; kubectl exec ${format} -- sh -c 'nginx -v; curl -s localhost/note'`,
      ),
    ).toMatch(/nginx\/1\.25\.\d+\nbaked$/)
  })
})

describe('a pull', () => {
  it.each([
    ['closed', 'localhost:5000/shop:v1', 'dial tcp 127.0.0.1:5000: connect: connection refused'],
    ['service', 'registry.default.svc:5000/shop', 'lookup registry.default.svc on 8.8.8.8:53: no such host'],
    ['unpushed', 'local-registry:5000/note:1', 'lookup local-registry on 8.8.8.8:53: no such host'],
    ['elsewhere', 'ann/note:1', 'pull access denied'],
  ])('fails for %s: %s', async (name, image, message) => {
    await builder('docker tag note:1 ann/note:1; docker tag note:1 local-registry:5000/note:1')
    expect(await run.sh(`${pod(name, image)}; ${failureOf(name)}`)).toContain(message)
  })

  it('fails for a short name that only Podman has', async () => {
    await builder('podman tag plain:1 ann/plain:1')
    expect(await run.sh(`${pod('short', 'ann/plain:1')}; ${failureOf('short')}`)).toContain('pull access denied')
  })

  it('continues without a missing pull Secret, and warns about it only if the pull fails', async () => {
    const output = await run.sh(
      `${pod('site', 'nginx', { imagePullSecrets: [{ name: 'forgotten' }] })}; kubectl describe pod site`,
    )
    expect(output).toMatch(/Status: +Running/)
    expect(output).not.toContain('FailedToRetrieveImagePullSecret')
    expect(
      await run.sh(
        `${pod('typo', 'nginx:no-such', { imagePullSecrets: [{ name: 'forgotten' }] })}; kubectl describe pod typo`,
      ),
    ).toMatch(/FailedToRetrieveImagePullSecret.*\(forgotten\)/)
  })

  it('finds what was pushed to Docker Hub', async () => {
    expect(await builder('docker push ann/note:1')).toContain('denied: requested access to the resource is denied')
    expect(await builder('docker login -u ann -p x; docker push ann/note:1')).toMatch(/^1: digest: sha256:/m)
    expect(await run.sh(`${pod('hub', 'ann/note:1')}; kubectl logs hub`)).toBe('baked')
  })
})

describe('a registry container', () => {
  const image = 'worker-1:5000/note:2'
  const withSecret = { imagePullSecrets: [{ name: 'login' }] }

  it('needs a login, and a client that allows plain HTTP', async () => {
    await builder(`htpasswd -Bbc users ann right; docker tag note:2 ${image}
      docker run -d -p 5000:5000 --restart always -v ./users:/users -e REGISTRY_AUTH=htpasswd \\
        -e REGISTRY_AUTH_HTPASSWD_REALM=test -e REGISTRY_AUTH_HTPASSWD_PATH=/users registry:2`)
    expect(await builder(`docker push ${image}`)).toContain('http: server gave HTTP response to HTTPS client')
    await builder(
      `echo '{"insecure-registries": ["worker-1:5000"]}' > /etc/docker/daemon.json; systemctl restart docker; sleep 3`,
    )
    expect(await builder(`docker push ${image}`)).toContain('no basic auth credentials')
    expect(await builder('docker login -u ann -p wrong worker-1:5000')).toContain('401 Unauthorized')
    expect(await builder(`docker login -u ann -p right worker-1:5000; docker push ${image}`)).toContain(': Pushed')
    expect(await other('curl -su ann:right worker-1:5000/v2/note/tags/list')).toBe('{"name":"note","tags":["2"]}')
  })

  it('paginates its tags', async () => {
    await builder(
      'for tag in 3 4; do docker tag note:2 worker-1:5000/note:$tag; docker push worker-1:5000/note:$tag; done',
    )
    const list = (query: string) => other(`curl -isu ann:right 'worker-1:5000/v2/note/tags/list?${query}'`)
    expect(await list('n=1&last=2')).toMatch(/link: <\/v2\/note\/tags\/list\?last=3&n=1>; rel="next".*"tags":\["3"\]/is)
    expect(await list('n=1&last=3')).toMatch(/^(?!.*link:).*"tags":\["4"\]/is)
    expect(await list('n=x')).toContain('PAGINATION_NUMBER_INVALID')
  })

  it('serves only pods that have the Secret, even once the image is on the node', async () => {
    const directory = '/etc/containerd/certs.d/worker-1:5000'
    await other(`mkdir -p ${directory}; echo '[host."http://worker-1:5000"]' > ${directory}/hosts.toml`)
    await run.sh(
      'kubectl create secret docker-registry login --docker-server=worker-1:5000 --docker-username=ann --docker-password=right',
    )
    expect(await run.sh(`${pod('allowed', image, withSecret)}; kubectl logs allowed`)).toBe('changed')
    expect(await run.sh(`${pod('denied', image)}; ${failureOf('denied')}`)).toContain('no basic auth credentials')
  })

  it('is trusted over TLS through its CA certificate', async () => {
    await builder(`mkdir tls; openssl req -x509 -newkey rsa:2048 -nodes -keyout tls/key -out tls/crt -subj /CN=r -addext subjectAltName=DNS:worker-1
      podman run -d -p 5443:5000 -v ./tls:/tls -e REGISTRY_HTTP_TLS_CERTIFICATE=/tls/crt -e REGISTRY_HTTP_TLS_KEY=/tls/key registry:2`)
    const [push, directory] = ['podman push plain:1 worker-1:5443/plain', '/etc/containers/certs.d/worker-1:5443']
    expect(await builder(push)).toContain('x509: certificate signed by unknown authority')
    expect(await builder(`mkdir -p ${directory}; cp tls/crt ${directory}/ca.crt; ${push}`)).toContain(
      'Writing manifest',
    )
  })
})

describe('/docker-entrypoint-initdb.d', () => {
  const start = async (base: string, variable: string, file: string, ...lines: string[]) => {
    await builder(write(`app/${file}`, ...lines))
    await build('docker build -t db', `FROM ${base}`, `ENV ${variable}=pw`, `COPY ${file} /docker-entrypoint-initdb.d/`)
    return builder(
      'docker run -d --name db db >/dev/null; sleep 12; docker logs db; docker inspect -f {{.State.Status}} db; docker rm -f db >/dev/null',
    )
  }

  it.each([
    [
      'postgres',
      'POSTGRES_PASSWORD',
      'a.sh',
      ['psql -v ON_ERROR_STOP=1 -U "$POSTGRES_USER" -Atc "SELECT 41"'],
      /sourcing .*a.sh\n41\n[\s\S]*running$/,
    ],
    [
      'mysql',
      'MYSQL_ROOT_PASSWORD',
      'a.sql',
      ['-- a comment', 'SELECT', "  'a;b' AS x;"],
      /running .*a.sql\nx\na;b\n[\s\S]*running$/,
    ],
    [
      'mysql',
      'MYSQL_ROOT_PASSWORD',
      'a.sql',
      ['CREATE TABLE t (a int);'],
      /ERROR 1046 \(3D000\) at line 1: No database selected\nexited$/,
    ],
    [
      'mongo',
      'UNUSED',
      'a.js',
      ['db.a.insertOne({n: 41})', 'print(db.a.findOne().n)', 'absent()'],
      /\n41\nReferenceError: absent is not defined\nexited$/,
    ],
  ])('%s with %s runs %s: %j', async (base, variable, file, lines, output) => {
    expect(await start(base, variable, file, ...lines)).toMatch(output)
  })
})

it('keeps built and pushed images in a checkpoint', async () => {
  await builder("docker run --name stopped note:1 sh -c 'echo kept > /note'")
  run = await TestRun.restore(await run.api.recording())
  await run.sh('sleep 10')
  expect(await builder('docker run --rm stages')).toContain('v7 app 5242880')
  expect(await builder('docker run --rm $(docker commit stopped) cat /note')).toBe('kept')
  expect(await run.sh('kubectl exec oci-archive -- curl -s localhost/note')).toBe('baked')
  expect(await other('crictl rmi worker-1:5000/note:2; crictl pull --creds ann:right worker-1:5000/note:2')).toContain(
    'up to date',
  )
})
