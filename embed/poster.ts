type Poster = {
  /** The image's URL; '' for none. */
  readonly source: string
  readonly alt: string
  readonly label: string
  /** The label after a click. */
  readonly busyLabel: string
  readonly onClick: () => void
}

/** The still picture, with a button over all of it. It stays until the cluster takes its place. */
export function drawPoster(root: HTMLElement, { source, alt, label, busyLabel, onClick }: Poster): void {
  const button = document.createElement('button')
  button.type = 'button'
  button.className = 'poster'
  if (source !== '') {
    const picture = document.createElement('img')
    picture.className = 'poster-picture'
    // An article may have many clusters that nobody looks at.
    picture.loading = 'lazy'
    picture.src = source
    picture.alt = alt
    picture.addEventListener('error', () => picture.remove())
    button.append(picture)
  }
  const status = document.createElement('span')
  status.className = 'poster-run'
  status.role = 'status'
  status.textContent = label
  button.addEventListener('click', () => {
    status.textContent = busyLabel
    onClick()
  })
  button.append(status)
  root.replaceChildren(button)
}
