/** A ticket says beforehand what is judged, and its debrief gives one verdict. */

import { expect, it } from 'vitest';
import { TicketBrief } from '#widgets/activities/drill/TicketBrief.tsx';
import { TicketResult } from '#widgets/activities/drill/TicketResult.tsx';
import { htmlIn } from '../../support/language.ts';
import { incidentFor } from './play.ts';

const FACTS = {
  elapsedMs: 0,
  downtimeMs: 0,
  lost: 0,
  downBefore: [],
  harms: [],
  remains: [],
  dataErrors: [],
};
const resultOf = (found: object, lang: 'de' | 'en' = 'en') => {
  const closing = { help: { hints: 0, solutions: 0 }, debrief: { ...FACTS, isRestored: true, ...found } };
  return htmlIn(lang, <TicketResult closing={closing} />);
};

it('says beside the goals that redundancy is checked too', () => {
  const html = htmlIn('en', <TicketBrief incident={incidentFor('vm-start-1', 1)} met={[]} />);
  expect(html).toMatch(/<\/ul><\/div><p [^>]+>When you close the ticket, [^<]+redundancy/);
});

it.each([
  ['de', /keine Hilfe/],
  ['en', /no help/],
] as const)('does not call a partial fix solved in %s', (lang, help) => {
  const html = resultOf({ remains: [{ text: 'A cable is loose' }] }, lang);
  expect(html).toMatch(help);
  expect(html).not.toMatch(/solved|gelöst|behoben/i);
});

it('lists under “Still to do” only what the verdict counts', () => {
  const html = resultOf({ dataErrors: [{ node: 'PMX1', pool: 'tank', count: 2 }] });
  expect(html).toContain('still reports data errors');
  expect(html).not.toContain('Still to do');
});
