/** `/outline.json`, `/en/outline.json`: the course as the advice needs it, for `scripts/skippable.ts`. */
import type { APIRoute } from 'astro';
import { coursePath } from '../course-path.ts';
import { ROUTE_LOCALES, toLang } from '../lang.ts';
import { courseOutline } from '../progress-outline.ts';

export function getStaticPaths() {
  return ROUTE_LOCALES.map(({ locale }) => ({ params: { locale } }));
}

export const GET: APIRoute = async ({ params: { locale = '' } }) =>
  Response.json({ ...(await courseOutline(toLang(locale))), path: coursePath(toLang(locale)) });
