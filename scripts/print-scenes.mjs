// Prints the opening scenes of the default cluster as JSON, for the seeds in the arguments. See build/widget-scenes.ts.
import { register } from 'tsx/esm/api'

register()
const { openingScene } = await import('../cli/opening-scene.ts')
const { defaultRecording } = await import('../src/app/runs/default-recording.ts')

const scenes = []
for (const seed of process.argv.slice(2)) {
  const recording = defaultRecording(`seed=${seed}`)
  scenes.push({ recording, frames: await openingScene(recording) })
}
process.stdout.write(JSON.stringify(scenes), () => process.exit())
