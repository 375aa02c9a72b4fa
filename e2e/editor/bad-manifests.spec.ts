import { apply, expect, replaceText, results, test, visit } from '../visit.ts'

const bad = `apiVersion: v1
kind: ConfigMap
metadata:
  name: fine
data:
  a: b
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: wrong
spec:
  replicas: 2
  selector:
    matchLabels:
      app: wrong
  template:
    metadata:
      labels:
        app: other
    spec:
      containers:
        - name: web
          image: nginx:1.29
`

test('the editor explains a bad manifest, and keeps it', { tag: '@always' }, async ({ page }) => {
  await visit(page)

  await test.step('the editor reports errors before anything is applied', async () => {
    await replaceText(
      page,
      'apiVersion: apps/v1\nkind: PetSet\nmetadata:\n  name: db\n---\napiVersion: v1\nkind: Pod\nmetadata:\n  name: web\nspec:\n  containers:\n    - name: web\n      imagee: nginx\n',
    )
    await page.getByRole('button', { name: '2 errors' }).click()
    const problems = page.getByRole('list', { name: 'Errors and warnings' }).getByRole('listitem')
    await expect(problems).toContainText([/Unknown kind.*line 2/, /Unknown field imagee.*line 13/])
    await problems.nth(1).getByRole('button').click()
    await expect(page.getByText('Ln 13, Col 7')).toBeVisible()
    await page.getByRole('button', { name: '2 errors' }).click()
    await expect(problems).toHaveCount(0)
  })

  await test.step('a rejected document is marked on its line, the others are applied, and no input is lost', async () => {
    await replaceText(page, bad)
    await apply(page)
    await expect(results(page)).toContainText('1 created, 1 invalid')
    await expect(results(page)).toContainText('`selector` does not match template `labels`')
    await expect(page.locator('.editor-result.is-created')).toHaveCount(1)
    await expect(page.locator('.editor-result.is-invalid')).toHaveCount(1)
    await page.getByRole('button', { name: /1 error/ }).click()
    await expect(page.getByRole('list', { name: 'Errors and warnings' })).toContainText('line 19')
    await expect(page.locator('.editor-host')).toContainText('name: wrong')
  })

  await test.step('invalid YAML is rejected and stays in the editor', async () => {
    await replaceText(page, 'kind: [unclosed\n  : : :\n')
    await apply(page)
    await expect(results(page)).toContainText(/invalid|Not applied/)
    await expect(page.locator('.editor-host')).toContainText('kind: [unclosed')
  })

  await test.step('a manifest pasted from a web page is diagnosed and fixed', async () => {
    await replaceText(page, '```yaml\napiVersion: v1\nkind: ConfigMap\nmetadata:\n\u00a0\u00a0name:pasted\n```\n')
    await apply(page)
    await expect(results(page)).toContainText('Line 1: a Markdown code fence')
    await expect(results(page)).toContainText('Line 5: a non-breaking or invisible space')
    await results(page).getByRole('button', { name: 'Fix', exact: true }).click()
    await apply(page)
    await expect(results(page)).toContainText('1 created')
  })

  await test.step('a rejected change to a pod names its field, and replaces only that pod', async () => {
    const manifest = (fields: string): string =>
      `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: kept}\n---\napiVersion: v1\nkind: Pod\nmetadata: {name: solo}\nspec:\n  containers: [{name: web, image: 'nginx:1.27'${fields}}]\n`
    await replaceText(page, manifest(''))
    await apply(page)
    await expect(page.locator('.editor-outcome')).toContainText('2 created')
    await replaceText(page, manifest(', env: [{name: A, value: a}]'))
    await apply(page)
    await expect(results(page)).toContainText('spec.containers[0].env cannot change in an existing pod.')
    await results(page).getByRole('button', { name: 'Replace the pod' }).click()
    await expect(page.locator('.editor-outcome')).toContainText('1 created, 1 unchanged', { timeout: 120_000 })
  })
})
