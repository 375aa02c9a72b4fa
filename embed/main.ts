// The widget's page: a still picture that costs next to nothing, and the cluster once it is seen, clicked or asked for.
import { embedText } from '../src/i18n/embed-text.ts'
import { startEarly } from './early-start.ts'
import { isolateStorage } from './memory-storage.ts'
import { optionsOf } from './options.ts'
import { offerPlayer } from './player.ts'
import { drawPoster } from './poster.ts'
import './poster.css'

const root = document.getElementById('root')
if (!root) throw new Error('no #root')

const options = optionsOf(location.search, navigator.languages, location.hash)
if (options.isPlayer) isolateStorage()
const isDark =
  options.theme === 'dark' || (options.theme === 'system' && matchMedia('(prefers-color-scheme: dark)').matches)
document.documentElement.lang = options.language
document.documentElement.dataset['theme'] = isDark ? 'dark' : 'light'
const text = embedText(options.language)
document.title = text.title

const stockPoster = new URL(isDark ? '../poster-dark.svg' : '../poster-light.svg', document.baseURI).href
/** The stock picture is of another cluster. Only a plain widget that waits for a click shows it; the others get a sketch. */
const hasStockPoster = options.start === 'click' && !options.isPlayer && !options.view.includes('architecture')
const source = options.poster || (hasStockPoster ? stockPoster : '')
/** Without an image from the author, a player's poster is the cluster itself, paused at the end point. */
const hasLivePoster = options.start === 'click' && options.isPlayer && source === ''
let isRequested = false

let running: Promise<typeof import('./run.tsx')> | undefined
/** Loads and starts the cluster, once. */
const run = () =>
  (running ??= Promise.all([import('./run.tsx'), startEarly(options)])
    .then(async ([module, scene]) => {
      await module.run(root, options, scene, drawStill, () => isRequested)
      return module
    })
    .catch((error: unknown) => {
      // A link that is none, a script that did not come: it is said, and can be tried again.
      running = undefined
      drawStill(`${text.failed} ${error instanceof Error ? error.message : ''}`)
      throw error
    }))

offerPlayer(async (verb, args) => {
  isRequested = true
  return (await run()).perform(verb, args)
})
const drawStill = (label = text.run) =>
  drawPoster(root, {
    source,
    alt: options.poster ? text.title : text.posterAlt,
    label,
    busyLabel: text.starting,
    onClick: start,
  })
const load = () => void run().catch(() => undefined)
const start = () => {
  isRequested = true
  load()
}
drawStill(options.start === 'seen' ? text.starting : text.run)
if (options.start === 'seen') onceSeen(root, start)
else if (hasLivePoster) onceSeen(root, load)

/** A quarter of it has to be in sight for as long as it takes to scroll past. */
function onceSeen(element: Element, then: () => void): void {
  let timer = 0
  const observer = new IntersectionObserver(
    ([entry]) => {
      clearTimeout(timer)
      if (!entry?.isIntersecting) return
      timer = window.setTimeout(() => {
        observer.disconnect()
        then()
      }, 250)
    },
    { threshold: 0.25 },
  )
  observer.observe(element)
}
