// Has the browser keep the page for when there is no network, and says when there is a newer one.
import { isBusy, onFrame } from '../state/cluster/cluster-store.ts'
import { offerUpdate, useUpdate } from '../state/update.ts'

const askAgainMs = 3_600_000
const reportBusyEveryMs = 1000

let registered: Promise<ServiceWorkerRegistration> | undefined

/** Registers the service worker, or registers it again if its first installation failed. */
export async function keepForOffline(): Promise<ServiceWorkerRegistration> {
  const known = await registered?.catch(() => undefined)
  if (known?.active || known?.installing) return known
  registered = register()
  return registered
}

async function register(): Promise<ServiceWorkerRegistration> {
  const registration = await navigator.serviceWorker.register('./service-worker.js', { updateViaCache: 'none' })
  const report = () => {
    // Without a page of an older build there is nothing to update.
    const { waiting } = registration
    if (!waiting || !navigator.serviceWorker.controller) return
    offerUpdate(() => waiting.postMessage('take over'))
  }
  report()
  registration.addEventListener('updatefound', () => registration.installing?.addEventListener('statechange', report))
  let isControlled = navigator.serviceWorker.controller !== null
  navigator.serviceWorker.oncontrollerchange = () => {
    if (!isControlled) reportUsedFiles()
    else if (useUpdate.getState().isWanted) location.reload()
    // Another tab has asked for it: this one goes on with what it has until its reader agrees.
    else offerUpdate(() => location.reload())
    isControlled = true
  }
  registration.active?.postMessage({ type: 'complete' })
  setInterval(() => void registration.update().catch(() => undefined), askAgainMs)
  reportWhenBusy(registration)
  return registration
}

/** What a first visit loaded before the service worker took control is cached too. */
function reportUsedFiles(): void {
  const argument = performance.getEntriesByType('resource').map(({ name }) => name)
  navigator.serviceWorker.controller?.postMessage({ type: 'used', argument })
}

/** The picture comes before the keeping of files. */
function reportWhenBusy(registration: ServiceWorkerRegistration): void {
  let reportedAtMs = 0
  onFrame(() => {
    if (!isBusy() || performance.now() - reportedAtMs < reportBusyEveryMs) return
    reportedAtMs = performance.now()
    registration.installing?.postMessage('busy')
  })
}
