/** `service/default/shop` as `shop`, and `ingress/default/shop` as `Ingress shop`. */
export function targetLabel(target: string): string {
  const [kind = '', , name = ''] = target.split('/')
  return kind === 'service' ? name : `${kind.charAt(0).toUpperCase()}${kind.slice(1)} ${name}`
}
