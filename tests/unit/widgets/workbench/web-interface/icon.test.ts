import { Search, X } from 'lucide-preact';
import { expect, it } from 'vitest';
import { elementsOf } from '#widgets/workbench/web-interface/Icon.tsx';

it("joins the paths of Lucide's icons and keeps their other shapes", () => {
  expect(elementsOf(X)).toEqual([['path', { d: 'M0 0M18 6 6 18M0 0m6 6 12 12' }]]);
  expect(elementsOf(Search).map(([tag]) => tag)).toEqual(['path', 'circle']);
});
