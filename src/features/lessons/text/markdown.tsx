// Renders a lesson's Markdown. It runs no script and loads nothing: images come from the lesson's own files.

import { strFromU8 } from 'fflate'
import { createElement, Fragment, type ReactNode, useMemo } from 'react'
import type { CodeBlock } from '#common/lesson/code-blocks.ts'
import { joinPath, type LessonFiles } from '#common/lesson/lesson-files.ts'
import { lessonText } from '#src/i18n/lessons/lessons.ts'
import { useText } from '#src/i18n/text.ts'
import type { LessonText, Localized } from '#workers/contract/lesson.ts'
import { hostAllows } from '../host-capabilities.ts'
import { usePlayer } from '../player/player-store.ts'
import { ApplyAction, applyLabels } from './apply-action.tsx'
import { BlockOutput } from './block-output.tsx'
import { CodeAction } from './code-action.tsx'
import { useLocalize } from './localize.ts'
import { parseMarkdown } from './parse-markdown.ts'
import { RecallPrompt } from './recall-prompt.tsx'
import './markdown.css'

type Context = {
  readonly source: string
  readonly blocks: readonly CodeBlock[]
  readonly files: LessonFiles | undefined
  readonly directory: string
  readonly copiesCode: boolean
  /** Inline text may be the label of a button, which cannot hold another. */
  readonly isInline: boolean
  readonly remoteImage: (name: string) => string
}

const tableParts = ['table', 'thead', 'tbody', 'tr']

export function Markdown({
  text,
  isInline = false,
  copiesCode = false,
}: {
  readonly text: Localized | LessonText
  readonly isInline?: boolean
  /** A click on any code span copies it. */
  readonly copiesCode?: boolean
}): ReactNode {
  const source = useLocalize()(text)
  const files = usePlayer((player) => player.files)
  const { remoteImage } = useText(lessonText).player
  const directory = 'directory' in text ? text.directory : ''
  const content = useMemo(() => {
    const { fragment, blocks } = parseMarkdown(source, isInline)
    return childrenOf(fragment, {
      source,
      blocks,
      files,
      directory,
      copiesCode,
      isInline,
      remoteImage,
    })
  }, [source, isInline, files, directory, copiesCode, remoteImage])
  // The key resets the state of code blocks when the text changes.
  return createElement(isInline ? 'span' : 'div', { key: source, className: 'markdown' }, content)
}

function childrenOf(parent: Node, context: Context): ReactNode[] {
  const isTablePart = tableParts.includes(parent.nodeName.toLowerCase())
  return [...parent.childNodes].map((node, key) =>
    node.nodeType === Node.ELEMENT_NODE ? convert(node as Element, key, context) : !isTablePart && node.textContent,
  )
}

function convert(element: Element, key: number, context: Context): ReactNode {
  const tag = element.localName
  const number = (name: string): number | undefined => Number(element.getAttribute(name)) || undefined
  const block = context.blocks[Number(element.getAttribute('data-block') ?? -1)]
  if (block) {
    const id = `${context.blocks.indexOf(block)} ${context.source}`
    const action = <CodeAction block={block} outputId={id} />
    return (
      <Fragment key={key}>
        {block.isInline ? action : <RecallPrompt code={block.code}>{action}</RecallPrompt>}
        <BlockOutput id={id} />
      </Fragment>
    )
  }
  if (tag === 'code' && context.copiesCode && !element.closest('a, pre'))
    return (
      <CodeAction
        key={key}
        block={{ code: element.textContent ?? '', language: '', action: 'copy', isInline: true }}
        isQuiet
      />
    )
  if (isApply(element, context))
    return <ApplyAction key={key} outputId={applyOutputId(element.parentNode)} label={element.textContent ?? ''} />
  if (tag === 'br' || tag === 'hr') return createElement(tag, { key })
  if (tag === 'img') return image(element, key, context)
  const children = childrenOf(element, context)
  // The output follows the sentence, in which a Korean particle is attached to the button's name.
  if ([...element.children].some((child) => isApply(child, context)))
    children.push(<BlockOutput key="apply" id={applyOutputId(element)} />)
  if (tag === 'a') return link(element.getAttribute('href') ?? '', key, children)
  if (tag === 'table')
    return (
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a wide table scrolls, also with the keyboard.
      <figure key={key} className="markdown-table" tabIndex={0}>
        <table>{children}</table>
      </figure>
    )
  // The panel has the headings above these.
  if (/^h\d$/.test(tag)) return createElement('h4', { key, className: `is-${tag}` }, children)
  return createElement(
    tag,
    { key, start: number('start'), colSpan: number('colspan'), rowSpan: number('rowspan') },
    children,
  )
}

function isApply({ localName, textContent }: Element, { isInline }: Context): boolean {
  return localName === 'strong' && !isInline && applyLabels.includes(textContent ?? '')
}

function applyOutputId(paragraph: Node | null): string {
  return `apply ${paragraph?.textContent}`
}

function link(href: string, key: number, children: ReactNode): ReactNode {
  const isStep = /^\?lesson=[\w-]+(&step=[\w-]+)?$/.test(href) && hostAllows('leaveAssignment')
  if (!isStep && !/^(https?|mailto):/i.test(href)) return <span key={key}>{children}</span>
  return (
    <a key={key} href={href} target="_blank" rel="noopener noreferrer">
      {children}
    </a>
  )
}

function image(element: Element, key: number, { files, directory, remoteImage }: Context): ReactNode {
  const [source, alt] = [element.getAttribute('src') ?? '', element.getAttribute('alt') ?? '']
  if (/^https?:/i.test(source) && URL.canParse(source)) {
    const label = remoteImage(alt || new URL(source).host)
    return element.closest('a') ? label : link(source, key, label)
  }
  const path = source.replaceAll('%20', ' ')
  const bytes = files?.get(joinPath(directory, path) ?? '') ?? files?.get(joinPath('', path) ?? '')
  const type = /\.(png|jpe?g|gif|webp|svg)$/i
    .exec(path)?.[1]
    ?.toLowerCase()
    .replace('jpg', 'jpeg')
    .replace('svg', 'svg+xml')
  // Unlike a blob URL, a data URL has no origin if an SVG is opened in a tab of its own.
  return bytes && type ? (
    <img key={key} alt={alt} src={`data:image/${type};base64,${btoa(strFromU8(bytes, true))}`} />
  ) : (
    alt
  )
}
