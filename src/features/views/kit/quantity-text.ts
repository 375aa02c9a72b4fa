// Resources as Kubernetes writes them.

export function cpuText(millis: number): string {
  return millis >= 1000 ? String(Math.round(millis / 100) / 10) : `${millis}m`
}

export function memoryText(bytes: number): string {
  return bytes >= 2 ** 30 ? `${Math.round((bytes / 2 ** 30) * 10) / 10}Gi` : `${Math.round(bytes / 2 ** 20)}Mi`
}
