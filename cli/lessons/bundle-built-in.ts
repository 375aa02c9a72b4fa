// Packs the built-in course: the puzzles, and then the lessons on disk.
import { zipFiles } from '../../common/lesson/archive.ts'
import { archivePath, type CatalogSection, catalogPath, readCard } from '../../common/lesson/catalog.ts'
import { lessonHistory } from '../../common/lesson/editions/lesson-history.ts'
import { puzzleFacts, puzzleMinutes } from '../../common/lesson/puzzles/puzzle-facts.ts'
import { allEditions, puzzleKey } from '../../common/lesson/puzzles/puzzle-key.ts'
import { archivedPuzzles } from '../../common/lesson/puzzles/successor.ts'
import { archivedPuzzleFiles } from './archived-puzzles.ts'
import { bundleLessons } from './bundle.ts'
import { readWithEditions } from './released-lessons.ts'

/** Content by path in the site. */
export function bundleBuiltIn(root: string): Map<string, Uint8Array> {
  const bundle = bundleLessons(root, [], (key, files) => lessonHistory(readWithEditions(key, files, 1)))
  for (const key of archivedPuzzles.keys()) bundle.set(archivePath(key), zipFiles(archivedPuzzleFiles(key)))
  // Links and assignments can also name a lesson by the URL of its directory.
  for (const [path, content] of archivedPuzzleFiles()) bundle.set(`lessons/puzzles/${path}`, content)
  const sections: CatalogSection[] = JSON.parse(new TextDecoder().decode(bundle.get(catalogPath)))
  return bundle.set(catalogPath, Buffer.from(JSON.stringify([puzzleSection(), ...sections])))
}

/** Includes the replaced puzzles, because an assignment or a hand-in can name only what has a card. */
export function puzzleSection(): CatalogSection {
  const generated = allEditions().map((puzzle) => {
    const { title, description } = puzzleFacts[puzzle.name]
    return { key: puzzleKey(puzzle), title, description, minutes: puzzleMinutes, domain: undefined }
  })
  const archived = [...archivedPuzzles.keys()].map((key) =>
    readCard(key, key, archivedPuzzleFiles(key).get('index.json') ?? new Uint8Array()),
  )
  return {
    title: { en: 'Puzzles', ko: '퍼즐' },
    description: {
      en: 'Do the work of Kubernetes by hand. A few minutes each, with no typing.',
      ko: '쿠버네티스가 하는 일을 직접 해 봅니다. 타이핑 없이 하나에 몇 분이면 됩니다.',
    },
    lessons: [...generated, ...archived],
  }
}
