import type { ReactNode } from 'react'
import { maxPerSecond } from '#common/recording/load.ts'
import { defaultRequestsPerSecond } from '#src/bridge/traffic-rate.ts'
import { trafficText } from '#src/i18n/explain/views/traffic.ts'
import { useText } from '#src/i18n/text.ts'
import { targetLabel } from '#src/state/views/target-label.ts'
import { Button } from '#src/ui/button.tsx'
import { Dialog } from '#src/ui/dialog.tsx'
import type { TrafficModel } from '#workers/contract/traffic.ts'
import { setTraffic } from './requests.ts'

type RequestDialogProps = { readonly traffic: TrafficModel; readonly onClose: () => void }

const plainText = { autoCapitalize: 'off', autoComplete: 'off', spellCheck: false }

/** Sets the rate, host, path and port of a target's requests. The placeholders show what is sent now. */
export function RequestDialog({ traffic, onClose }: RequestDialogProps): ReactNode {
  const text = useText(trafficText)
  const { target, perSecond, settings, recent } = traffic
  const [, secure, sentHost, sentPort = secure ? '443' : '80', sentPath] =
    /^http(s?):\/\/([^:/]*)(?::(\d+))?(.*)/.exec(recent.at(-1)?.url ?? '') ?? []
  const submit = (form: FormData): void => {
    const [host, path, port] = ['host', 'path', 'port'].map((name) => form.get(name) as string)
    const { host: _host, path: _path, port: _port, ...kept } = settings
    setTraffic(target, Number(form.get('rate')), {
      ...kept,
      ...(host && { host }),
      ...(path && { path }),
      ...(port && { port: Number(port) }),
    })
    onClose()
  }
  return (
    <Dialog title={text.title(targetLabel(target))} closeLabel={text.close} onClose={onClose} width={420}>
      <form className="traffic-request" action={submit}>
        <label>
          {text.fields.host}
          <input
            name="host"
            defaultValue={settings.host}
            placeholder={sentHost}
            pattern="[\w.\-]+"
            maxLength={253}
            title={text.hostRule}
            {...plainText}
          />
        </label>
        <label>
          {text.fields.path}
          <input
            name="path"
            defaultValue={settings.path}
            placeholder={sentPath}
            pattern="/\S*"
            maxLength={2000}
            title={text.pathRule}
            {...plainText}
          />
        </label>
        <label>
          {text.fields.port}
          <input name="port" type="number" defaultValue={settings.port} placeholder={sentPort} min={1} max={65_535} />
        </label>
        <label>
          {text.fields.rate}
          <input
            name="rate"
            type="number"
            defaultValue={perSecond || defaultRequestsPerSecond}
            min={0}
            max={maxPerSecond}
            step="any"
            required
          />
        </label>
        <p>{text.requestHint}</p>
        <Button type="submit" variant="primary">
          {text.send}
        </Button>
      </form>
    </Dialog>
  )
}
