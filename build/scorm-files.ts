// Adds to the site what a SCORM package is made from: its script, and the list of the files to pack.
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build as bundle } from 'esbuild'
import type { Plugin } from 'vite'
import { lessonSources, siteFiles } from '../cli/site-files.ts'
import { fileListPath } from '../common/lesson/scorm/pack-scorm.ts'
import { runtimePath } from '../common/lesson/scorm/package-pages.ts'

/** Must directly precede the service worker's plugin, so that a cached page has the list of its own build. */
export function scormFiles(): Plugin {
  let site = ''
  return {
    name: 'wheelhouse-scorm',
    apply: 'build',
    configResolved: ({ build }) => {
      site = build.outDir
    },
    closeBundle: {
      order: 'post',
      sequential: true,
      handler: async () => {
        // The build has failed, and an error here would hide why.
        if (!existsSync(site)) return
        const entryPoints = [fileURLToPath(new URL('../embed/scorm/main.ts', import.meta.url))]
        await bundle({ entryPoints, outfile: join(site, runtimePath), bundle: true, minify: true, target: 'es2022' })
        const paths = siteFiles(site).filter((path) => !lessonSources.test(path))
        writeFileSync(join(site, fileListPath), JSON.stringify(paths))
      },
    },
  }
}
