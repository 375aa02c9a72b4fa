// These functions run in the page, so they can use nothing but their argument and the page's globals.
import type { Driver } from './page-driver.ts'

export async function applyAndReload({ all, check, click, sh, isReloaded, reload, drawn }: Driver): Promise<void> {
  const running = (name: string) => all(`#diagram ${drawn.pod({ name, status: 'Running' })}`).length
  const readyMap = () => all('[data-view="app"]', '4 workloads · 4 ready')[0]
  const uids = 'kubectl get pods -o jsonpath={.items[*].metadata.uid}'
  if (isReloaded) {
    const isShown = (card: HTMLElement) =>
      card.dataset['tooltip']?.includes('3 of 3 ready') &&
      getComputedStyle(card).visibility === 'visible' &&
      card.offsetWidth
    await check('reload', () => window.wheelhouse && readyMap() && all(drawn.app.card, 'hello-web').some(isShown))
    await window.wheelhouse.setSpeed(10)
    return sh('same pods', `[ -s uids ] && [ "$(${uids})" = "$(cat uids)" ]`)
  }
  await check('boot', () => window.wheelhouse && all(`#diagram ${drawn.running}`)[0])
  await check('supported', () => all('#unsupported-browser')[0]?.hidden)
  await window.wheelhouse.setSpeed(10)
  await click('button', 'Apply')
  await check('apply', () => running('hello-web') === 3)
  const guestbook = await (await fetch('manifests/guestbook.yaml')).text()
  await sh('guestbook', `kubectl apply -f - <<'EOF' && kubectl rollout status deployment/frontend\n${guestbook}\nEOF`)
  // A reload restores the map.
  await window.wheelhouse.show('app')
  await check('map', readyMap)
  // kube-proxy needs a moment to add the new endpoints.
  await sh('request', `sleep 5; kubectl exec deployment/hello-web -- curl -sf frontend && ${uids} > uids`)
  await check('autosave', () => JSON.parse(localStorage.getItem('wheelhouse.last-session') ?? '{}').actions >= 3)
  await reload()
}

export async function completeLesson({ all, check, click, until }: Driver): Promise<void> {
  const step = (number: number) => all('.lesson[data-ready="true"] [aria-current="step"]', String(number))[0]
  await until('the lesson', () => step(1))
  await click('.lesson-prediction button')
  await check('check fails', () => all('.lesson .is-open')[0])
  for (const number of [1, 2, 3, 4]) {
    await until(`step ${number}`, () => step(number))
    await window.wheelhouse.setSpeed(10)
    if (number === 2 || number === 3) await click('.lesson-prediction button')
    await click('.lesson button', 'Show me')
    await until(`the check of step ${number}`, () => all('.lesson', 'The check passed.')[0])
    if (number === 1) await check('prediction', () => all('.lesson-reveal', 'kubectl only sends a request')[0])
    await click('.lesson button', 'Next')
  }
  await check('complete', () => all('.lesson', 'You have completed this lesson.')[0])
}

export async function driveWidget({ equal }: Driver): Promise<void> {
  type Widget = HTMLElement & { call<T>(verb: string, ...args: unknown[]): Promise<T> }
  await customElements.whenDefined('wheelhouse-cluster')
  const widget = document.querySelector('wheelhouse-cluster') as Widget
  const pod = 'apiVersion: v1\nkind: Pod\nmetadata: { name: web }\nspec: { containers: [{ name: web, image: nginx }] }'
  await widget.call('speed', 10)
  equal('apply', (await widget.call<{ outcome: string }[]>('apply', pod))[0]?.outcome, 'created')
  equal('exec', await widget.call('exec', 'kubectl wait --for=condition=Ready pod/web'), 0)
  await widget.call('pause')
  equal('replay', await widget.call('load', (await widget.call<{ recording: object }>('export')).recording), 'same')
}

/** The frame has the page's origin here, so the journey can look inside. */
export async function runFence({ all, check }: Driver): Promise<void> {
  const code = '# view: workload:hello\n# speed: 10\nkubectl create deployment hello --image=nginx --replicas=2'
  await check('page', () => all('main')[0])
  all('main')[0]?.insertAdjacentHTML('beforeend', `<pre><code class="language-wheelhouse">${code}</code></pre>`)
  const widget = () => all('main > div')[0]?.shadowRoot?.querySelector('iframe')?.contentDocument?.documentElement
  await check('figure', () => widget()?.textContent?.includes('2 of 2 ready') && widget()?.dataset['theme'] === 'light')
  document.body.style.color = 'white'
  await check('dark', () => widget()?.dataset['theme'] === 'dark')
  document.body.style.paddingTop = '3000px'
  await check('picture', () => widget()?.querySelector<HTMLImageElement>('.poster-picture')?.naturalWidth)
}

/** The preview has the editor's origin, so the journey can look inside. */
export async function editFigure({ all, check, until }: Driver): Promise<void> {
  const sample = () => all('.figure-gallery a', 'Who calls whom when a Deployment')[0]
  const preview = () =>
    document.querySelector<HTMLIFrameElement>('.figure-stage iframe:not(.is-preparing, [hidden])')?.contentDocument
  await until('the samples', sample)
  sample()?.click()
  await check('fence', () => all('.view-lines', 'sequence')[0])
  await check('drawing', () => preview()?.querySelector('.drawing')?.textContent?.includes('1 of 1 pods Ready'))
}

export async function showViews({ all, check, sh, until, drawn }: Driver): Promise<void> {
  await until('the page', () => window.wheelhouse && all(`#diagram ${drawn.running}`)[0])
  await window.wheelhouse.setSpeed(10)
  const shop = await (await fetch('manifests/small-shop.yaml')).text()
  const claim = 'kind: PersistentVolumeClaim\napiVersion: v1\nmetadata: {name: data}\n'
  const spec = 'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}'
  await sh(
    'set-up',
    `kubectl apply -f - <<'EOF' && kubectl rollout status deployment/shop && kubectl run site --image=nginx\n${shop}---\n${claim}${spec}\nEOF`,
  )
  await window.wheelhouse.chaos({ type: 'traffic', target: 'service/default/shop', perSecond: 10 })
  await window.wheelhouse.setSpeed(1)
  for (const [name, text] of [
    ['app', '3 of 3 ready'],
    ['workload:shop', '3 of 3 ready'],
    ['service:shop', 'targetPort'],
    ['pod:site', 'nginx'],
    ['storage:data', 'local-path'],
    ['scheduler:site', 'worker-3'],
    ['node:worker-1', 'containerd'],
    ['apiserver', 'Authorization'],
    ['etcd', 'Leader'],
    ['apply:deployment/shop', 'replicas'],
  ] as const) {
    await window.wheelhouse.show(name)
    await check(name.replace(/:.*/, ''), () => {
      const [stage] = all(`[data-view="${name}"] .view-stage`, text)
      return stage && stage.clientHeight > 200 && stage.scrollHeight <= stage.clientHeight + 1
    })
  }
  await window.wheelhouse.show('workload:shop')
  await check('requests', () => all(drawn.workload.traffic).length === 4 && all(drawn.view.successfulRequest)[0])
}

export async function openPanels({ all, check, click, until, drawn }: Driver): Promise<void> {
  const isReadable = (name: string): boolean =>
    all(`#diagram ${drawn.diagram.surface} *`, name).some((label) => {
      const { width, right, bottom } = label.getBoundingClientRect()
      const px = (Number.parseFloat(getComputedStyle(label).fontSize) * width) / label.offsetWidth
      return label.childElementCount === 0 && px >= 11.9 && right <= innerWidth && bottom <= innerHeight
    })
  await check('boot', () => all(`#diagram ${drawn.running}`)[0])
  await check('labels', () => ['etcd', 'kube-apiserver', 'kubelet', 'worker-3'].every(isReadable))
  await window.wheelhouse.setSpeed(10)
  await click('button', 'Apply')
  await check('apply', () => all(`#diagram ${drawn.pod({ name: 'hello-web', status: 'Running' })}`).length === 3)
  await click('.view-menu')
  await click('[data-item="sequence"]')
  await check('steps', () => all('.drawing svg', 'The pod is Ready')[0])
  await click('.view-breadcrumb button')
  await until('the diagram', () => all(drawn.component('control-plane/kube-scheduler'))[0])
  await click('[data-tab="terminal"]')
  await until('the prompt', () => all('.xterm-rows', 'user@laptop')[0])
  await window.wheelhouse.exec('kubectl get deployment hello-web')
  await check('terminal', () => all('.xterm-rows', '3/3')[0])
  await click(drawn.component('control-plane/kube-scheduler'))
  await click('.bar-details')
  await check('inspector', () => all('.inspector', 'What breaks without it')[0])
}

export async function actByPointer({ all, check, click, sh, until, drawn }: Driver): Promise<void> {
  const pod = (status = '') => all(`#diagram ${drawn.pod({ name: 'mine', status })}`)[0]
  const deployment = () => all(drawn.object('Deployment web'))[0]
  const ship = () => all(drawn.machine('worker-3'))[0]
  const fire = (type: string, element: HTMLElement | undefined, button = 0): void => {
    if (!element) throw new Error(`no element for ${type}`)
    const { x, y, width, height } = element.getBoundingClientRect()
    const at = { clientX: x + width / 2, clientY: y + height / 2 }
    element.dispatchEvent(
      new PointerEvent(type, { ...at, button, bubbles: true, cancelable: true, isPrimary: true, pointerType: 'mouse' }),
    )
  }
  await until('boot', () => window.wheelhouse && all(`#diagram ${drawn.running}`)[0])
  await window.wheelhouse.setSpeed(10)
  await sh('deployment', 'kubectl create deployment web --image=nginx && kubectl rollout status deployment/web')
  await sh('pod', `kubectl run mine --image=nginx --overrides='{"spec":{"schedulerName":"nobody"}}'`)
  await window.wheelhouse.show('diagram')
  await until('the pod', () => pod() && all('[data-drags-pods]')[0])
  fire('pointerdown', pod())
  fire('pointermove', ship())
  await check(
    'drag',
    () => all('.drag-hint', 'Schedule on worker-3')[0] && all('#diagram [aria-label^="worker-3: Fits"]')[0],
  )
  fire('pointerup', ship())
  await check('drop', () => ship()?.querySelector(drawn.pod({ name: 'mine', status: 'Running' })))
  fire('click', deployment())
  await check('select', () => all('.bar-subject', 'web Deployment 1/1')[0])
  await click('.action-bar [aria-label="Scale up"]')
  await check('act', () => all(`#diagram ${drawn.pod({ name: 'web-' })}`).length === 2)
  await click('.action-bar [aria-label="Set image…"]')
  await until('the prompt', () => document.activeElement?.matches('.action-bar input'))
  // React ignores a value that is assigned through the element's own setter.
  Reflect.set(HTMLInputElement.prototype, 'value', 'nginx:1.29', document.activeElement)
  document.activeElement?.dispatchEvent(new Event('input', { bubbles: true }))
  await until('the command', () => all('.bar-preview', 'nginx=nginx:1.29')[0])
  await click('.action-bar button', 'Run')
  await check('value', () => deployment()?.textContent?.includes('nginx:1.29'))
  fire('contextmenu', pod(), 2)
  await click('[role="menu"] [data-item="delete"]')
  await check('menu', () => ship() && !pod())
  await click('header [aria-label^="Undo: kubectl delete"]')
  await check('undo', () => pod('Running'))
  await click('header [aria-label^="Redo: kubectl delete"]')
  await check('redo', () => deployment() && !pod())
}

export async function takeExam({ all, check, click, until, isReloaded, reload }: Driver): Promise<void> {
  const isReady = () => all('.exam-running[data-ready="true"]')[0]
  const paste = (text: string): void => {
    const event = new Event('paste', { bubbles: true, cancelable: true })
    all('.xterm-helper-textarea')[0]?.dispatchEvent(Object.assign(event, { clipboardData: { getData: () => text } }))
    all('.xterm-helper-textarea')[0]?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', keyCode: 13 }))
  }
  if (!isReloaded) {
    await click('[aria-label="Practice: Workloads and scheduling"]')
    await check('task', () => isReady() && all('[role="timer"]', '0:2')[0] && all('.xterm-rows', 'user@laptop')[0])
    paste('ssh control-plane')
    await until('the host', () => all('.xterm-rows', 'candidate@control-plane')[0])
    paste('echo 2 | tee /opt/answers/revision.txt | sed s/^/written-/')
    await check('answer', () => all('.xterm-rows', 'written-2')[0])
    await click('.lesson-footer button', 'Flag')
    await until('the autosave', () => JSON.parse(localStorage.getItem('wheelhouse.last-session') ?? '{}').actions >= 2)
    await reload()
  }
  await check('reload', () => isReady() && all('.is-flagged')[0] && all('.xterm-rows', 'written-2')[0])
  await click('.lesson-footer button', 'Finish')
  await click('dialog button', 'Finish and grade')
  await check('report', () => all('.exam-result', 'Time spent')[0]?.textContent?.includes('14%'))
  await click('.exam-result button', 'Review')
  await check('review', () => all('.review-timeline .is-met', 'The file names the last good revision')[0])
  await click('.lesson button', 'Play the model answer')
  await until('the branch', () => all('.review-footer')[0])
  await window.wheelhouse.setSpeed(10)
  await check('model answer', () => all('.xterm-rows', 'rolled back')[0])
}

export async function browseSite({ all, check, click, equal, sh, until, drawn }: Driver): Promise<void> {
  // The test's own server. A request for it from the frame would be a policy violation.
  const real = `${location.origin}/real`
  const files = {
    'index.html': `<link rel="stylesheet" href="site.css"><meta http-equiv="refresh" content="0; url=${real}">
      <script>parent.name = "ran"</script><h1 onclick="parent.name = 1">Site</h1><img src="dot.svg" srcset="${real} 2x">
      <svg><image href="${real}"/></svg><p style="background: url(${real})"><a href="data.json">Data</a></p>
      <form action="data.json"><input name="name" value="a b"><button>Send</button></form>`,
    'site.css': `@import "red.css"; @import "${real}";`,
    'red.css': 'h1 { color: red }',
    'dot.svg': '<svg xmlns="http://www.w3.org/2000/svg" width="7" height="7"/>',
    'data.json': '{"a":1}',
  }
  const inFrame = <K extends keyof HTMLElementTagNameMap>(tag: K) =>
    document.querySelector('iframe')?.contentDocument?.querySelector(tag)
  await until('boot', () => window.wheelhouse && all(`#diagram ${drawn.running}`)[0])
  await window.wheelhouse.setSpeed(10)
  const commands = [
    'kubectl run web --image=nginx --port=80 && kubectl expose pod web --type=NodePort',
    'kubectl wait --for=condition=Ready pod/web && sleep 3',
    ...Object.entries(files).map(
      ([name, text]) => `echo '${text}' | kubectl exec -i web -- tee /usr/share/nginx/html/${name}`,
    ),
    'minikube service web',
  ]
  await sh('set-up', commands.join(' && '))
  await check('image', () => inFrame('img')?.naturalWidth === 7)
  equal('style', getComputedStyle(inFrame('h1') as Element).color, 'rgb(255, 0, 0)')
  equal('no real URL', inFrame('html')?.outerHTML.includes(real), false)
  await check('notice', () => all('.browser-notices', 'scripts were not run')[0])
  inFrame('h1')?.click()
  // As if the sanitizer had missed it. The site's own policy allows this script.
  const probe = Object.assign(document.createElement('script'), { src: 'journey.js' })
  probe.onload = () => Object.assign(window, { name: 'loaded' })
  inFrame('body')?.append(probe)
  await window.wheelhouse.exec('sleep 10')
  equal('no script', window.name, '')
  inFrame('a')?.click()
  await check('link', () => all('.browser pre', '"a": 1')[0])
  await click('.browser [aria-label="Back"]')
  await until('the form', () => inFrame('button'))
  inFrame('button')?.click()
  await check('form', () => all('.browser pre')[0] && all('.browser input[value$="data.json?name=a+b"]')[0])
}

export async function replayRun({ all, equal, until }: Driver): Promise<void> {
  type Widget = HTMLElement & { call(verb: string, run: unknown): Promise<string> }
  await until('page', () => all('main')[0] && customElements.get('wheelhouse-cluster'))
  all('main')[0]?.insertAdjacentHTML('beforeend', '<wheelhouse-cluster workers="1"></wheelhouse-cluster>')
  const saved = await (await fetch('run.json')).json()
  equal('time zone', new Date().getTimezoneOffset(), -540)
  equal('trace', await (all('wheelhouse-cluster')[0] as Widget).call('load', saved.recording ?? saved), 'same')
  all('wheelhouse-cluster')[0]?.remove()
}

export async function goBackAndForward({ all, check, click, sh, until, drawn }: Driver): Promise<void> {
  const ownWork = () => all(`#diagram:not(.is-opening) ${drawn.object('ConfigMap mine')}`)[0]
  const board = () => all('.board[data-ready="true"]')[0] && location.search.includes('lesson=puzzle-')
  await until('boot', () => window.wheelhouse && all(`#diagram ${drawn.running}`)[0])
  await window.wheelhouse.setSpeed(10)
  await sh('work', 'kubectl create configmap mine')
  await window.wheelhouse.show('etcd')
  await check('view', () => location.search.endsWith('&view=etcd') && document.title.startsWith('etcd'))
  history.back()
  await check('back from a view', ownWork)
  await click('.header-lessons')
  await click('dialog .path-puzzles .path-lesson')
  await until('the puzzle', board)
  history.back()
  await check('back from a puzzle', ownWork)
  history.forward()
  await check('forward', board)
}
