/** `/paper-labs.json`: by id, the questions of the labs without a cluster. Hand-ins are graded against them. */
import type { APIRoute } from 'astro';
import { labIds, loadExercise } from '../../../labs/index.ts';
import { paperSteps } from '../../course/assignment/grade/material.ts';
import { ROUTE_LOCALES, toLang } from '../lang.ts';

export function getStaticPaths() {
  return ROUTE_LOCALES.map(({ locale }) => ({ params: { locale } }));
}

export const GET: APIRoute = async ({ params: { locale = '' } }) => {
  const labs = await Promise.all(labIds.map((id) => loadExercise(id, toLang(locale))));
  const paper = labs.filter(({ start }) => !start).map((lab) => [lab.id, paperSteps(lab)]);
  return Response.json(Object.fromEntries(paper));
};
