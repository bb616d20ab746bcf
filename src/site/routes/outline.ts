/** `/outline.json`, `/en/outline.json`: the steps of the course, for `NextStepButton`. */
import type { APIRoute } from 'astro';
import { coursePath } from '../course-path.ts';
import { ROUTE_LOCALES, toLang } from '../lang.ts';
import { hasPage } from '../pages.ts';

export function getStaticPaths() {
  return ROUTE_LOCALES.map(({ locale }) => ({ params: { locale } }));
}

export const GET: APIRoute = ({ params: { locale = '' } }) =>
  Response.json({ path: coursePath(toLang(locale), hasPage) });
