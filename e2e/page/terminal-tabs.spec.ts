import type { Page } from '@playwright/test'
import { violationsOf } from '../axe.ts'
import { drawn } from '../drawn.ts'
import {
  actionBar,
  chooseFromPalette,
  diagram,
  exec,
  expect,
  openTerminal,
  pods,
  run,
  showDetails,
  test,
  visit,
} from '../visit.ts'

const tabs = (page: Page) => page.getByRole('tablist', { name: 'Shells' }).getByRole('tab')
const buffer = (page: Page) => page.getByRole('textbox', { name: /^Editing/ })
const status = (page: Page) => page.locator('.terminal-editor-status')

/** Types text; `{Escape}` presses a key. */
async function keys(page: Page, text: string) {
  for (const [index, part] of text.split(/[{}]/).entries())
    await (index % 2 === 0 ? page.keyboard.type(part) : page.keyboard.press(part))
}

async function edit(page: Page, command: string) {
  await keys(page, `${command}\n`)
  await expect(buffer(page)).toBeFocused()
}

test('tabs have their own shells, can be maximized, and survive a reload', { tag: '@always' }, async ({ page }) => {
  await visit(page, { speed: 1 })
  const rows = await openTerminal(page)
  await keys(page, 'x=1; kubectl get cm -w\n')
  await page.getByRole('button', { name: 'New terminal tab' }).click()
  await run(page, 'kubectl create cm a$x.b')
  await expect(rows).toContainText('configmap/a.b created')
  await keys(page, '{Alt+Shift+ArrowLeft}{Alt+Shift+M}')
  await expect(rows).toContainText(/a\.b\s+0/)
  const box = await page.locator('.terminal-panel').boundingBox()
  expect(box).toEqual(await page.locator('.app-main').boundingBox())
  await page.reload()
  await expect(tabs(page)).toHaveText(['1: laptop', '2: laptop'])
  await expect(page.locator('.terminal-panel')).toHaveAttribute('data-running', 'x=1; kubectl get cm -w')
  await page.getByRole('button', { name: 'Close this terminal tab' }).click()
  await expect(tabs(page)).toHaveCount(0)
  await expect(rows).toContainText('configmap/a.b created')
})

test('a machine shows its files, units and processes, and a machine or pod opens a shell', async ({ page }) => {
  await visit(page)
  await exec(page, 'kubectl run web --image=nginx')
  await pods(page, 'web').first().click()
  await chooseFromPalette(page, 'Open a terminal on the selected machine or pod')
  const rows = page.locator('.xterm-rows')
  await expect(rows).toContainText('#')
  await keys(page, 'echo in-$HOSTNAME\n')
  await expect(rows).toContainText('in-web')

  await diagram(page).locator(drawn.machineButton('worker-1')).click()
  await showDetails(page)
  const inspector = page.locator('.inspector')
  await actionBar(page).getByRole('button', { name: 'Shell' }).click()
  await expect(tabs(page)).toHaveText(['1: laptop', '2: web', '3: worker-1'])
  await expect(rows).toContainText('@worker-1:')
  await keys(page, 'echo hi >/etc/kubern{Tab}')
  await expect(rows).toContainText('/etc/kubernetes/')
  await keys(page, 'note; systemctl stop kubelet\n')
  await inspector.getByRole('tab', { name: 'Units' }).click()
  await expect(inspector.getByRole('row', { name: /kubelet/ })).toContainText('inactive')
  await inspector.getByRole('tab', { name: 'Processes' }).click()
  await expect(inspector.getByRole('table')).toContainText('containerd')
  await inspector.getByRole('tab', { name: 'Files' }).click()
  await expect(inspector.getByRole('row', { name: /note/ })).toContainText('0644')
  expect(await violationsOf(page)).toEqual([])
  await inspector.getByRole('button', { name: 'note' }).click()
  await tabs(page).last().click()
  await edit(page, 'vi /etc/kubernetes/note')
  await keys(page, 'A there{Escape}ZZecho $((6*7))\n')
  await expect(inspector.locator('pre')).toHaveText('hi there')
  await expect(rows).toContainText('42')
})

test('vi is modal, and keeps its text over a failed write, Undo and a reload', { tag: '@always' }, async ({ page }) => {
  page.on('dialog', (dialog) => void dialog.accept())
  await visit(page, { speed: 1 })
  const rows = await openTerminal(page)
  await run(page, 'touch b')
  await edit(page, 'vi a.yaml')
  await keys(page, 'ia: 1\nb: 2')
  await expect(status(page)).toContainText('-- INSERT --')
  await keys(page, '{Escape}yyp:set sw=4 et\n>>oc{Escape}ggddu:%s/\\(b\\)/\\1x/\n:q\n')
  await expect(status(page)).toContainText('E37')
  await keys(page, ':wq /proc/no/a\n')
  await expect(status(page)).toContainText('E212')
  expect(await violationsOf(page)).toEqual([])
  await page.getByRole('button', { name: 'Undo: touch b' }).click()
  const warning = page.getByRole('alert').filter({ hasText: 'unsaved text in a.yaml' })
  await warning.getByRole('button', { name: 'Read in full' }).click()
  await expect(page.getByRole('textbox', { name: 'Unsaved text' })).toHaveValue(/^a: 1\nbx: 2/)
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'Redo: touch b' }).click()
  await expect(warning).toHaveCount(0)
  await page.reload()
  await expect(status(page)).toContainText('recovered')
  await expect(page.locator('.recovery')).toHaveCount(0)
  await page.getByRole('button', { name: 'Save and quit' }).click()
  await run(page, "tr ' \\n' '_|' <a.yaml")
  await expect(rows).toContainText('a:_1|bx:_2|____bx:_2|c|')
})

test('a file that vi has saved outlasts an Undo that follows at once @always', async ({ page }) => {
  await visit(page, { speed: 1 })
  const rows = await openTerminal(page)
  await run(page, 'touch b')
  await edit(page, 'vi a.txt')
  await keys(page, 'ityped{Escape}:wq\n')
  await expect(buffer(page)).toHaveCount(0)
  await page.getByRole('button', { name: 'Undo: touch b' }).click()
  await expect(rows).not.toContainText('touch b')
  expect(await exec(page, 'test ! -e b && grep typed a.txt')).toBe(0)
})

test('vi and nano replace another file only when told to @always', async ({ page }) => {
  await visit(page, { speed: 1 })
  await openTerminal(page)
  await run(page, 'for f in a b c d; do echo $f >$f; done')
  await edit(page, 'vi a')
  await keys(page, 'A1{Escape}')
  for (const command of ['w', 'wq', 'x', 'saveas']) {
    await keys(page, `:${command} d\n`)
    await expect(status(page)).toContainText('E13: File exists')
    await expect(buffer(page)).toBeFocused()
  }
  await keys(page, ':saveas! b\n')
  await expect(status(page)).toContainText('"b" 1L')
  await keys(page, 'A2{Escape}:wq\n')
  await expect(buffer(page)).toHaveCount(0)
  await edit(page, 'nano a')
  await keys(page, '3{Control+x}y{Backspace}d\n')
  await expect(page.getByLabel('File "d" exists; OVERWRITE?')).toBeFocused()
  await keys(page, 'n')
  await expect(page.getByLabel('File Name to Write:')).toBeFocused()
  await keys(page, '{Backspace}c\n')
  await expect(page.getByLabel('File "c" exists; OVERWRITE?')).toBeFocused()
  await keys(page, 'y')
  await expect(buffer(page)).toHaveCount(0)
  expect(await exec(page, 'test "$(cat a b c d | xargs)" = "a a12 3a d"')).toBe(0)
})

test('vi applies .vimrc, copies lines and runs commands', async ({ page }) => {
  await visit(page)
  const rows = await openTerminal(page)
  const output = page.locator('.terminal-editor-output')
  const lines = page.locator('.terminal-editor .cm-line')
  await run(page, "printf 'set nonu et ts=2 spell\\n' >.vimrc; printf 'a\\n\\tb\\n' >f")
  await edit(page, 'vi +2 !$')
  await expect(page.locator('.terminal-editor')).toContainText('2,1')
  await expect(status(page)).toContainText('.vimrc: not supported: spell')
  await expect(page.locator('.terminal-editor .cm-lineNumbers')).toHaveCount(0)
  await keys(page, ':syntax on\n:retab\n:1,2t2\n:$m0\n:2>\n:1\n:split\n')
  await expect(status(page)).toContainText('":split" is not supported')
  await keys(page, ':r missing\n')
  await expect(status(page)).toContainText("E484: Can't open file missing")
  await keys(page, ':$r !echo z\n')
  await expect(lines).toHaveCount(5)
  await keys(page, ":w !tr ' \\n' '_|'\n")
  await expect(output).toContainText('__b|________a|__b|a|z|')
  await expect(output.getByRole('button')).toContainText('Continue')
  expect(await violationsOf(page)).toEqual([])
  await page.screenshot({ path: test.info().outputPath('vi.png') })
  await keys(page, ':!sleep 999\n{Control+c}')
  await expect(output).toContainText('shell returned')
  await keys(page, '\n:%!tail -1\n')
  await expect(lines).toHaveText(['z'])
  await keys(page, ':r f\n')
  await expect(lines).toHaveCount(3)
  await keys(page, ':wq\n')
  await expect(buffer(page)).toHaveCount(0)
  await keys(page, 'wc -l {Alt+.}\n')
  await expect(rows).toContainText('3 f')
  await keys(page, 'ssh worker-1\n')
  await expect(rows).toContainText('@worker-1')
  await keys(page, 'whereis kubelet\n')
  await expect(rows).toContainText('kubelet: /usr/bin/kubelet')
  await keys(page, 'echo last=!$\n')
  await expect(rows).toContainText('last=kubelet')
})

test('keys typed before an editor appears reach it, and then the shell', async ({ page }) => {
  let release = (): void => {}
  const released = new Promise<void>((resolve) => (release = resolve))
  await page.route(/terminal-editor.*\.js/, async (route) => {
    await released
    await route.continue()
  })
  await visit(page, { speed: 1 })
  await openTerminal(page)
  await keys(page, 'vi a\nione\ntwx{Backspace}o{Escape}:%s/one/1/\nyypZZ')
  await keys(page, 'nano a\n{Control+k}zero\n{Control+x}y\n')
  await keys(page, 'paste -sd, a\n')
  release()
  await expect(page.locator('.xterm-rows')).toContainText('zero,1,two')
})

test('vi and nano edit files', async ({ page }) => {
  await visit(page, { speed: 1 })
  const rows = await openTerminal(page)

  await test.step('a nano prompt takes the focus from the very first key', async () => {
    // Microtasks only: on a busy page, keys can arrive before any other task runs.
    const focused = page.evaluate(async () => {
      await new Promise((resolve) =>
        addEventListener('focusin', ({ target }) => (target as Element).matches('.cm-content') && resolve(undefined)),
      )
      document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key: 'o', ctrlKey: true, bubbles: true }))
      await Promise.resolve()
      return document.activeElement?.closest('label')?.textContent
    })
    await keys(page, 'nano n\n')
    expect(await focused).toBe('File Name to Write:')
    await keys(page, '{Control+c}{Control+x}')
    await expect(buffer(page)).toHaveCount(0)
  })

  await test.step('nano cuts, pastes, searches, replaces and asks before it exits', async () => {
    await edit(page, 'nano n')
    await keys(page, 'one\ntwo\nsix\n{Control+/}1\n{Control+k}{Control+k}{ArrowDown}{Control+u}{Control+o}\n')
    await expect(status(page)).toContainText('[ Wrote 3 lines ]')
    await keys(page, '{Control+f}TWO\n+{Control+\\}o\n00\nna{Control+x}{Control+c}{Control+x}y2\n')
    await run(page, "cat n n2 | tr '\\n' '|'")
    await expect(rows).toContainText('six|one|two|six|00ne|+two|')
  })

  await test.step('vi substitutes paths, with any delimiter', async () => {
    await run(page, 'echo path: / >f')
    await edit(page, 'vi f')
    for (const [command, line] of [
      ['s#/#/a/b#', 'path: /a/b'],
      ['%s,/,//,g', 'path: //a//b'],
      [String.raw`s/\/\//\//g`, 'path: /a/b'],
      ['s#/[^/]*$##', 'path: /a'],
    ] as const) {
      await keys(page, `:${command}\n`)
      await expect(page.locator('.terminal-editor .cm-line')).toHaveText([line])
    }
    await keys(page, ':q!\n')
    await expect(buffer(page)).toHaveCount(0)
  })

  await test.step('an input over the limit is rejected with its reason', async () => {
    await edit(page, 'nano big')
    await buffer(page).evaluate((element) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', `${'x'.repeat(99)}\n`.repeat(121_000))
      element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
    })
    await keys(page, '{Control+x}y\n')
    await expect(status(page)).toContainText(/Error writing big: .*12,?000,?000/)
    await expect(buffer(page)).toContainText('xxx')
  })
})
