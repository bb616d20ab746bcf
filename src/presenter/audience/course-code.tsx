/**
 * Shows the course's URL as a QR code on closing slides. It is rendered at run time, because only the presenter's
 * browser knows that URL.
 */
import { render } from 'preact';
import type { Lang } from '#i18n/language.ts';
import { withErrorBoundary } from '#widgets/ui/frame/ErrorBoundary.tsx';
import { pagePath } from '#widgets/ui/frame/page-path.ts';
import { publicAddress, reachOf } from '#widgets/ui/frame/public-address.ts';
import { readableUrl } from './audience-address.ts';
import { UrlQrCode } from './UrlQrCode.tsx';

const CourseCode = withErrorBoundary(UrlQrCode);

/** Renders the QR code into each placeholder and spells out the links to the course, and does so again when another window changes the public URL. */
export function showCourseQrCodes(lang: Lang): void {
  const show = () => {
    for (const place of document.querySelectorAll<HTMLElement>('.slide .course-code')) {
      const { page = '', anchor } = place.dataset;
      const address = publicAddress(pagePath(lang, page) + (anchor ? `#${anchor}` : ''));
      render(<CourseCode lang={lang} address={address} warns={false} />, place);
    }
    for (const link of document.querySelectorAll<HTMLAnchorElement>('.slide-links a[href*="/how-to/"]')) {
      link.dataset.own ??= link.href;
      link.href = publicAddress(link.dataset.own);
      if (reachOf(link.href) !== 'computer') link.textContent = readableUrl(link.href);
    }
  };
  show();
  addEventListener('storage', show);
}
