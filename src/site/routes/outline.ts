/** `/outline.json`, `/en/outline.json`: the steps of the course, for `NextStepButton`. */
import type { APIRoute } from 'astro';
import { coursePath } from '../course/course-path.ts';
import { hasPage } from '../course/pages.ts';
import { ROUTE_LOCALES, toLang } from '../lang.ts';

export function getStaticPaths() {
  return ROUTE_LOCALES.map(({ locale }) => ({ params: { locale } }));
}

export const GET: APIRoute = ({ params: { locale = '' } }) =>
  Response.json({ path: coursePath(toLang(locale), hasPage) });
