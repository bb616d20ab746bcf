/** Counts that tests expect on the pages, taken from the content. */
import { readFileSync } from 'node:fs';
import { parseGlossary } from '#site/glossary/entry.ts';

export const TERM_COUNT = parseGlossary(readFileSync('content/glossary.yaml', 'utf8')).length;

export const ERRATUM_COUNT = readFileSync('content/docs/errata.mdx', 'utf8').split('<Erratum').length - 1;
