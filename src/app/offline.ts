// Has the browser keep the page for when there is no network, and says when there is a newer one.
import { isBusy, onFrame } from '../state/cluster-store.ts'
import { useUpdate } from '../state/update.ts'

const askAgainMs = 3_600_000
const tellBusyEveryMs = 1000

export async function keepForOffline(): Promise<void> {
  const registration = await navigator.serviceWorker.register('./service-worker.js', { updateViaCache: 'none' })
  const tell = () => {
    // Without a page of an older build there is nothing to update.
    const { waiting } = registration
    if (!waiting || !navigator.serviceWorker.controller) return
    useUpdate.setState({ update: () => waiting.postMessage('take over') })
  }
  tell()
  registration.addEventListener('updatefound', () => registration.installing?.addEventListener('statechange', tell))
  if (navigator.serviceWorker.controller)
    navigator.serviceWorker.addEventListener('controllerchange', () => {
      if (useUpdate.getState().isWanted) location.reload()
      // Another tab has asked for it: this one goes on with what it has until its reader agrees.
      else useUpdate.setState({ update: () => location.reload() })
    })
  setInterval(() => void registration.update().catch(() => undefined), askAgainMs)
  tellWhenBusy(registration)
}

/** The picture comes before the keeping of files. */
function tellWhenBusy(registration: ServiceWorkerRegistration): void {
  let toldAtMs = 0
  onFrame(() => {
    if (!isBusy() || performance.now() - toldAtMs < tellBusyEveryMs) return
    toldAtMs = performance.now()
    registration.installing?.postMessage('busy')
  })
}
