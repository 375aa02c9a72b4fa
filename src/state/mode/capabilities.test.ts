import { expect, it } from 'vitest'
import { type Capability, capabilities, isAllowed, type Mode } from './capabilities.ts'
import { layoutOf, type PageLayout } from './page-layout.ts'

const allowed = (modes: readonly Mode[]): Set<Capability> =>
  new Set(capabilities.filter((one) => isAllowed(one, modes)))
const guided: Capability[] = [
  'extendCluster',
  'switchPictures',
  'seeSuggestions',
  'stepThroughStories',
  'followStoryViews',
  'omitTrafficStrip',
]
const answers: Capability[] = ['experiment', 'placePods', 'seeCauses', 'seeCommands', 'seeEditorHints']

it.each<[Mode[], Capability[]]>([
  [[], []],
  [['playground', 'unlisted' as Mode], []],
  [
    ['board'],
    ['openCatalog', 'writeAddress', 'openPlayground', 'seeCluster', 'seeTraffic', 'seeSettings', 'seeCauses'],
  ],
  [['exam'], ['redirectTyping', 'openCatalog', 'writeAddress', 'openPlayground']],
  [
    ['exam', 'diagnosis', 'concealed'],
    ['redirectTyping', 'openCatalog', 'writeAddress', 'openPlayground'],
  ],
  [['exam', 'platform'], ['redirectTyping']],
  [
    ['lesson', 'diagnosis', 'concealed'],
    [
      'undo',
      'controlTime',
      'choosePanels',
      'pressShortcuts',
      'redirectTyping',
      'openCatalog',
      'writeAddress',
      'openPlayground',
      'manageSessions',
      'seeTraffic',
    ],
  ],
])('%j allows only %j', (modes, expected) => {
  expect(allowed(modes)).toEqual(new Set(expected))
})

it.each<[Mode[], Capability[]]>([
  [['playground'], []],
  [
    ['playground', 'stage'],
    ['omitTrafficStrip', 'redirectTyping'],
  ],
  [
    ['playground', 'picture'],
    [
      'omitTrafficStrip',
      'redirectTyping',
      'experiment',
      'act',
      'placePods',
      'extendCluster',
      'switchPictures',
      'openPanels',
      'shortenStories',
      'writeAddress',
      'openPlayground',
    ],
  ],
  [
    ['playground', 'figure'],
    [
      'experiment',
      'omitTrafficStrip',
      'extendCluster',
      'switchPictures',
      'openPanels',
      'undo',
      'pressShortcuts',
      'redirectTyping',
      'openCatalog',
      'writeAddress',
      'openPlayground',
      'manageSessions',
      'shortenStories',
    ],
  ],
  [['lesson'], guided],
  [['puzzle'], [...guided, 'experiment', 'redirectTyping', 'seeCommands']],
  [
    ['lesson', 'basic'],
    [...guided, 'experiment', 'seeAdvancedControls'],
  ],
  [
    ['lesson', 'platform'],
    [...guided, 'openCatalog', 'writeAddress', 'openPlayground', 'manageSessions'],
  ],
  [
    ['lesson', 'talk'],
    [
      ...guided,
      'experiment',
      'act',
      'placePods',
      'openPanels',
      'undo',
      'pressShortcuts',
      'redirectTyping',
      'shortenStories',
      'openPlayground',
    ],
  ],
  [
    ['lesson', 'informed-prediction'],
    [...guided, 'experiment', 'seeRules', 'seeCommands', 'seeEditorHints'],
  ],
  [
    ['lesson', 'prediction'],
    [...guided, ...answers, 'seeRules'],
  ],
  [
    ['lesson', 'challenge'],
    [...guided, ...answers, 'seeSettings'],
  ],
  [
    ['lesson', 'diagnosis'],
    [...guided, ...answers, 'seeSettings', 'seeClues'],
  ],
  [
    ['lesson', 'diagnosis', 'prediction', 'stage'],
    [...guided, ...answers, 'seeSettings', 'seeClues', 'seeRules', 'redirectTyping'],
  ],
])('%j denies only %j', (modes, expected) => {
  expect(new Set(capabilities.filter((one) => !isAllowed(one, modes)))).toEqual(new Set(expected))
})

it.each<[Mode[], PageLayout['workspace'], PageLayout['instructions'], boolean]>([
  [['playground'], 'diagram', undefined, false],
  [['playground', 'concealed'], 'terminal', undefined, false],
  [['lesson', 'diagnosis'], 'diagram', 'lesson', false],
  [['lesson', 'concealed', 'stage'], 'terminal', 'lesson', false],
  [['lesson', 'talk'], 'slides', 'lesson', false],
  [['puzzle'], 'diagram', 'lesson', true],
  [['board'], 'board', 'lesson', false],
  [['exam'], 'terminal', 'exam', false],
])('%j fills the window with the %s', (modes, workspace, instructions, favorsDiagram) => {
  expect(layoutOf(modes)).toEqual({ workspace, instructions, favorsDiagram })
})
