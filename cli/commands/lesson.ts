import type { LessonReport } from '../../workers/lessons/test-lesson.ts'
import { allowDownloads } from '../allow-download.ts'
import type { Command, Io } from '../command.ts'
import { type Flags, UsageError } from '../flags.ts'
import { lessonsIn } from '../lessons/lesson-directory.ts'
import { scaffoldLesson } from '../lessons/scaffold.ts'

export const lessonCommand: Command = {
  usage: `Create or test lessons. A lesson is a Killercoda scenario directory.

Usage:
  wheelhouse lesson new DIR                Create a lesson to start from
  wheelhouse lesson test [DIR...] [flags]  Play each lesson in or below DIR (default: the built-in lessons)

A lesson passes if its set-up succeeds and each check fails before the solution and passes after it.
Each solution is also played with a wrong image, name, label and port, with a command run twice,
and after a dropped flag, a deleted object and a change of directory.
Exits with 1 if a lesson does not pass.

Flags:
  --json       Print one line of JSON per lesson: id, setupOk, failsBefore, passesAfter
  --seed N     The first seed (default 1)
  --seeds N    How many seeds to try (default 1)
  --quick      Play only each page's solution, without its alternatives and wrong solutions
  --skip-derived
               Do not play the mistakes that are derived from the solutions
  --skip-dead-ends
               Of those, leave out the dropped flag, the deleted object and the change of directory
  --verbose    Print the learner's terminal, each step's effects and how each derived mistake ends to standard error
  --allow-download HOST
               Let lessons fetch real files from this host over HTTPS; repeatable`,
  flags: {
    json: false,
    seed: '1',
    seeds: '1',
    quick: false,
    'skip-derived': false,
    'skip-dead-ends': false,
    verbose: false,
    'allow-download': '',
  },
  takesOperands: true,
  async run(flags, io) {
    const [action, ...directories] = flags.operands
    if (action === 'test') return test(directories, flags, io)
    if (action !== 'new') throw new UsageError(action ? `unknown command "${action}"` : 'lesson needs new or test')
    const [directory] = directories
    if (!directory || directories.length > 1) throw new UsageError('lesson new needs exactly one directory')
    const flag = Object.keys(lessonCommand.flags).find((name) => flags.has(name))
    if (flag) throw new UsageError(`--${flag} applies only to lesson test`)
    scaffoldLesson(directory)
    io.stdout(`Created ${directory}. Drop it on the page to play it, or run: wheelhouse lesson test ${directory}\n`)
    return 0
  },
}

async function test(directories: readonly string[], flags: Flags, io: Io): Promise<number> {
  const [first, count] = [flags.integer('seed', 0), flags.integer('seeds', 1, 1000)]
  const { builtInLessons, testDirectory } = await import('../lessons/test-directory.ts')
  const downloader = allowDownloads(flags.list('allow-download'))
  const derived = flags.has('skip-dead-ends') ? 'derived' : 'dead-ends'
  const depth = flags.has('quick') ? 'solutions' : flags.has('skip-derived') ? 'authored' : derived
  let exitCode = 0
  for (const lesson of (directories.length > 0 ? directories : [builtInLessons]).flatMap((root) => lessonsIn(root))) {
    let seed = first
    let report = await testDirectory(lesson, seed, downloader, depth)
    while (report.problems.length === 0 && seed < first + count - 1)
      report = await testDirectory(lesson, ++seed, downloader, depth)
    const { id, setupOk, failsBefore, passesAfter, problems, warnings, mistakes, transcript } = report
    const outcomes = mistakes.map(({ page, kind, outcome }) => `${id} ${page}, ${kind}: ${outcome}\n`)
    const effects = report.effects.map((line) => `${id} ${line}\n`)
    if (flags.has('verbose')) io.stderr(`${transcript}\n${effects.join('')}${outcomes.join('')}`)
    io.stdout(`${flags.has('json') ? JSON.stringify({ id, setupOk, failsBefore, passesAfter }) : summary(report)}\n`)
    for (const problem of problems) io.stderr(`  ${id} (seed ${seed}): ${problem.replaceAll('\n', '\n    ')}\n`)
    for (const warning of warnings) io.stderr(`  ${id} (seed ${seed}): warning: ${warning}\n`)
    if (problems.length > 0) exitCode = 1
  }
  return exitCode
}

function summary({ id, setupOk, failsBefore, passesAfter, problems }: LessonReport): string {
  const results = `setupOk=${setupOk} failsBefore=${failsBefore} passesAfter=${passesAfter}`
  return `${problems.length === 0 ? 'ok  ' : 'FAIL'} ${id} ${results}`
}
