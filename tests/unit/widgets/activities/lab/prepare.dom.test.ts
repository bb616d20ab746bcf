import { expect, it } from 'vitest';
import Lab from '#widgets/activities/lab/Lab.tsx';
import { stubProperty } from '../../../support/dom.ts';

it('a lab reads its first view only when the page has arrived, whose script chooses it', async () => {
  stubProperty(document, 'readyState', 'loading');
  const reads: string[] = [];
  const island = { dataset: new Proxy({}, { get: (_, name: string) => void reads.push(name) }) };
  const preparing = Lab.prepare({}, island);
  await new Promise((resolve) => process.nextTick(resolve));
  expect(reads).toEqual([]);
  dispatchEvent(new Event('DOMContentLoaded'));
  expect(await preparing).toEqual({});
  expect(reads).toContain('view');
});
