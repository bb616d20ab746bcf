/** Detects the presenter's deck pages, which fill the window and omit the usual page elements. */

export function isDeck(page: URL): boolean {
  return /\/presenter\/(?:deck|modules|webinar)\/?$/.test(page.pathname);
}
