import { chooseMenuItem, expect, test, visit } from '../visit.ts'

test('Korean has a bundled font, and the control plane can be labeled 마스터', async ({ page }) => {
  await visit(page, { language: 'ko', speed: 1 })
  const words = (await page.getByRole('tab').allTextContents()).join('')
  expect(words).toContain('터미널')
  // Every character is covered by one of the font's subsets, so none needs a fallback.
  const without = await page.evaluate(async (text) => {
    const face = '13px "Noto Sans KR Variable"'
    const missing: string[] = []
    for (const letter of new Set(text.replace(/[^가-힣]/g, '')))
      if ((await document.fonts.load(face, letter)).length === 0) missing.push(letter)
    return missing
  }, `${words}똠뷁쀍`)
  expect(without).toEqual([])

  await chooseMenuItem(page, '메뉴', /환경 ?설정/)
  await page.getByRole('radio', { name: '마스터' }).check({ force: true })
  await page.keyboard.press('Escape')
  await chooseMenuItem(page, '보기', '카오스')
  const panel = page.getByRole('tabpanel', { name: '카오스' })
  await expect(panel).toContainText('마스터')
  await expect(panel).not.toContainText('컨트롤 플레인')
})
