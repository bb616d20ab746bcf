/** A link that a mail program or a line break has cut must not open other settings without a notice. */
import { act } from '@testing-library/preact/pure';
import { describe, expect, it } from 'vitest';
import Calculator from '#widgets/explorables/availability/calculator/Calculator.tsx';
import Planner from '#widgets/explorables/availability/cluster-planner/ClusterPlanner.tsx';
import Replication from '#widgets/explorables/cluster/replication/ReplicationExplorer.tsx';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { fragmentTo, parseFragment, readPart, trimPunctuation } from '#widgets/ui/frame/fragment.ts';
import { choose, open, shown, slide, write } from './widget-page.ts';

function enterPlan(): void {
  write('Data of all VMs', '1.25');
  choose('Data loss (RPO)', '10');
}

describe.each([
  ['the planner', <Planner key="tool" lang="en" />, enterPlan],
  ['the compact planner', <Planner key="compact" lang="en" preset="storage" />, enterPlan],
  ['the calculator', <Calculator key="calculator" lang="en" />, () => write(/MTTR/, '125')],
  ['the replication explorer', <Replication key="replication" lang="en" />, () => slide(/./, 'max')],
])('a link of %s', (_name, widget, change) => {
  it('opens whole, and shows a notice wherever it is cut', () => {
    open(widget);
    change();
    const [link, result] = [location.hash, shown('.widget-happened')];
    open(widget, link);
    expect([shown('.widget-happened'), shown('.widget-notice')]).toEqual([result, '']);
    for (let end = '#?x'.length; end < link.length; end++) {
      act(() => adoptParts(trimPunctuation(link.slice(0, end))));
      expect(shown('.widget-notice'), link.slice(0, end)).toMatch('cannot be read');
    }
  });
});

it.each(['8-18 Mo.-Fr.', 'now!', "12'"])('a last value such as %s keeps its punctuation', (hours) => {
  const fragment = parseFragment(trimPunctuation(`${fragmentTo('tool', { hours })}.`));
  expect(readPart(fragment, 'tool')).toEqual({ kind: 'fields', fields: { hours } });
});
