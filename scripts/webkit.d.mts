export function findWebKit(): { readonly driver: string; readonly xvfb: string } | undefined
