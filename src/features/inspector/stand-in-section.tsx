import { FilePenLine } from 'lucide-react'
import type { ReactNode } from 'react'
import { describeImages } from '../../state/describe-images.ts'
import { Button } from '../../ui/button.tsx'
import { Section } from './sections.tsx'
import { useInspectorText } from './use-inspector-text.ts'

/** Says which images of a pod run as stand-ins, and offers to describe them. */
export function StandInSection({ images }: { readonly images: readonly string[] }): ReactNode {
  const text = useInspectorText()
  if (images.length === 0) return null
  return (
    <Section title={text.standIn}>
      <p className="inspector-quiet inspector-stand-in">{text.standInHint(images.join(', '))}</p>
      <Button size="small" icon={<FilePenLine />} onClick={() => void describeImages(images)}>
        {text.describeImages(images.length)}
      </Button>
    </Section>
  )
}
