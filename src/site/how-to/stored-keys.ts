/** Gives a guide's checks and steps the keys under which the reader's answers and ticks are stored. */
import { readFileSync } from 'node:fs';
import { type MdastNode, mdxToMdast } from 'satteri';
import * as z from 'zod/mini';
import { readYaml } from '../../course/exercise/read.ts';
import type { Lang } from '../../i18n/language.ts';
import { contentFile } from '../build/content-file.ts';
import { withGuideParts } from '../build/guide-source.ts';
import { pageFile } from './files.ts';
import { attribute, componentOf, descendantsOf, isHeading } from './mdx-nodes.ts';

const titles = z.array(z.nullable(z.string()));
const schema = z.object({
  verify: titles,
  guides: z.record(z.string(), z.object({ check: titles, step: titles })),
});
const readPositions = contentFile('labs/how-to/positions.yaml', (text) => schema.parse(readYaml(text).data));

function titleOf(node: MdastNode): string {
  const heading = descendantsOf(node).find((one) => isHeading(one, 3));
  if (componentOf(node) !== 'GuideStep' || !heading)
    return attribute(node, 'question') || attribute(node, 'expect') || attribute(node, 'title');
  return descendantsOf(heading).reduce((title, part) => title + ('value' in part ? part.value : ''), '');
}

/** The titles of a page's checks and steps in its order. A question has its id instead. */
export function titlesOf(mdx: string, lang: Lang): Record<'check' | 'step', readonly string[]> {
  const nodes = descendantsOf(mdxToMdast(withGuideParts(mdx, lang)));
  return {
    check: nodes.filter((node) => componentOf(node) === 'Ask' || attribute(node, 'expect')).map(titleOf),
    step: nodes.filter((node) => componentOf(node) === 'GuideStep').map(titleOf),
  };
}

/** What 1.0.0 had keeps its position of that time, wherever it stands now. Undefined for a guide that 1.0.0 lacked. */
export function storedKeysOf(id: string, mdx = readFileSync(pageFile(id, 'en'), 'utf8')) {
  const { guides, verify } = readPositions();
  const released = guides[id];
  if (!released) return undefined;
  const { check, step } = titlesOf(mdx, 'en');
  const keyOf = (title: string, list: readonly unknown[]) =>
    list.includes(title) ? list.indexOf(title) : title;
  return {
    check: check.map((title) => `check:${keyOf(title, [...released.check, ...verify])}`),
    step: step.map((title) => `step:${keyOf(title, released.step)}`),
  };
}
