import type { Messages } from '../../i18n/text.ts'

/** `workload:shop` as "Workload shop". */
export function viewLabel(name: string, { types }: Messages['views']): string {
  const [type = '', ...subject] = name.split(':')
  return `${Object.hasOwn(types, type) ? types[type as keyof typeof types] : type} ${subject.join(':')}`.trim()
}
