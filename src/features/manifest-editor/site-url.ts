/** The URL of a file in public/. The widget's page is in a subdirectory, so a build resolves it from the script in assets/. */
export function siteUrl(path: string): string {
  const script = import.meta.url
  return import.meta.env.PROD ? new URL(`../${path}`, script).href : `${import.meta.env.BASE_URL}${path}`
}
