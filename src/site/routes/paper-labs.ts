/** `/paper-labs.json`: the questions of each revision of the labs without a cluster. Hand-ins are graded against them. */
import type { APIRoute } from 'astro';
import { type PaperLab, paperSteps } from '#course/assignment/grade/material.ts';
import { loadPaperLabs } from '../exercises/index.ts';
import { ROUTE_LOCALES, toLang } from '../lang.ts';

export function getStaticPaths() {
  return ROUTE_LOCALES.map(({ locale }) => ({ params: { locale } }));
}

export const GET: APIRoute = async ({ params: { locale = '' } }) => {
  const labs = await loadPaperLabs(toLang(locale));
  return Response.json(
    labs.map((lab): PaperLab => ({ id: lab.id, revision: lab.revision, steps: paperSteps(lab) })),
  );
};
