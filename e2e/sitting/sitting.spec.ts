// A seeded random user works in the playground, and the rules are checked after each step.
import { staleTranslations, translatePage } from '../accessibility/translate-page.ts'
import { expect, test } from '../visit.ts'
import { checkSettledScreen } from './check-screen.ts'
import { stepsOf } from './steps.ts'
import { User, windowSizes } from './user.ts'

const soakSeeds = process.env['SITTING_SEEDS']?.split(',').map(Number) ?? [3, 4, 5, 6, 7, 8]

for (const [device, fixedSeed] of [
  ['laptop', 1],
  ['half screen', 9],
  ['phone', 2],
] as const)
  test.describe(`a sitting on a ${device}`, () => {
    const isPhone = device === 'phone'
    test.use({
      viewport: windowSizes[device][0],
      hasTouch: isPhone,
      isMobile: isPhone,
      reducedMotion: 'reduce',
      actionTimeout: 60_000,
    })
    const sittings: { seed: number; rounds: number; tag: string[]; isTranslated?: boolean }[] = [
      { seed: fixedSeed, rounds: 2, tag: device === 'laptop' ? [] : ['@soak'] },
      { seed: 3, rounds: 1, tag: ['@soak'], isTranslated: true },
      ...soakSeeds.map((seed) => ({ seed, rounds: 4, tag: ['@soak'] })),
    ]

    for (const { seed, rounds, tag, isTranslated } of sittings)
      test(`seed ${seed}, ${rounds} rounds${isTranslated ? ', translated' : ''}`, { tag }, async ({
        page,
        pageErrors,
      }) => {
        test.setTimeout(rounds * 420_000)
        const user = new User(page, device)
        const failures: string[] = []
        try {
          if (isTranslated) await translatePage(page)
          await user.start(seed)
          let reading = await checkSettledScreen(page)
          expect(reading.violations).toEqual([])
          for (const step of stepsOf(seed, rounds)) {
            reading = await checkSettledScreen(page, reading.screen, await user.perform(step))
            const found = [...reading.violations, ...user.violations.splice(0), ...pageErrors.take()]
            if (isTranslated) found.push(...(await staleTranslations(page)))
            if (found.length === 0) continue
            failures.push(...found)
            user.log.push(...found.map((one) => `  FAILED ${one}`))
            await page.screenshot({ path: test.info().outputPath(`line-${user.log.length}.png`) })
          }
          expect(failures.length, 'violations').toBe(0)
        } catch (cause) {
          throw new Error(`Seed ${seed} failed on a ${device} after these steps:\n${user.log.join('\n')}`, { cause })
        }
      })
  })
