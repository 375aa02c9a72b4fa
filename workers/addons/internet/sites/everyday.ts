// Sites that people request to see whether the network works.
import type { Download } from '../download.ts'
import { markerText } from '../marker.ts'

function page(title: string): string {
  return `<!doctype html>\n<html>\n<head><title>${title}</title></head>\n<body>\n<h1>${title}</h1>\n<p>${markerText.replace('file', 'page')}</p>\n</body>\n</html>\n`
}

const titles: Readonly<Record<string, string>> = {
  '(www.|)example.(com|org|net)': 'Example Domain',
  '(www.|)google.com': 'Google',
  '(www.|)github.com': 'GitHub',
  '(www.|)(kubernetes|k8s).io': 'Kubernetes',
  '(www.|)cncf.io': 'Cloud Native Computing Foundation',
  '(www.|)wikipedia.org': 'Wikipedia',
  '(www.|)cloudflare.com': 'Cloudflare',
  '(www.|)naver.com': 'NAVER',
  'neverssl.com': 'NeverSSL',
  'info.cern.ch': 'The first website',
}

export const everydaySites: readonly Download[] = [
  ...Object.entries(titles).map(([name, title]) => ({ url: `${name}/(index.html|)`, body: () => page(title) })),
  // The address of the simulated network's router.
  { url: '(ifconfig.me|icanhazip.com|api.ipify.org|checkip.amazonaws.com)/', body: () => '198.51.100.1\n' },
]
