/** Pasted output, changed assumptions and the result of a lab check are not discarded without a question. */
import { act } from '@testing-library/preact/pure';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { defaultAssumptions } from '#my-cluster/assumptions.ts';
import { importCluster } from '#my-cluster/resolve/resolve.ts';
import LabCheck from '#widgets/activities/lab-check/LabCheck.tsx';
import { EXAMPLE } from '#widgets/activities/my-cluster/example.ts';
import MyCluster from '#widgets/activities/my-cluster/MyCluster.tsx';
import { encodeCluster } from '#widgets/activities/my-cluster/share-link.ts';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { fragmentTo } from '#widgets/ui/frame/fragment.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { press } from '../../support/dom.ts';
import { agree, decline, expectNoQuestion } from '../../support/question.ts';
import { field, leave, open, shown, write } from '../explorables/widget-page.ts';
import { prepareProgress } from '../study/saved-progress.ts';

const job = vi.hoisted(() => ({ phase: 'idle', parts: [], run() {}, cancel() {}, clear() {} }));
vi.mock('#widgets/ui/job/useJob.ts', () => ({ useJob: () => job }));

prepareProgress();
afterEach(() => {
  job.parts = [];
});

const BOX = /output/i;
const outputOf = (name: string) => EXAMPLE.replaceAll('office', name);
const bootTime = () => document.querySelector<HTMLInputElement>('#mc-bootSeconds');

function linkTo(name: string): string {
  const { inventory } = importCluster(outputOf(name));
  const cluster = { inventory, assumptions: defaultAssumptions(inventory) };
  return fragmentTo('my-cluster', encodeCluster(cluster, true));
}

function analyse(text: string): void {
  write(BOX, text);
  press('Analyse');
}

describe('My cluster', () => {
  it('asks nothing while there is only the example, or a report that the text gives again', async () => {
    open(<MyCluster lang="en" />);
    press('Load example');
    press('Clear');
    expect(field(BOX).value).toBe('');
    analyse(outputOf('depot'));
    analyse(outputOf('harbour'));
    await expectNoQuestion();
    expect(shown('#mc-title')).toContain('harbour');
  });

  it.each([
    ['Clear', ''],
    ['Load example', EXAMPLE],
  ])('asks before “%s” replaces the text', async (name, replacement) => {
    open(<MyCluster lang="en" />);
    analyse(outputOf('depot'));
    press(name);
    expect(await decline()).toContain('The text in the box');
    expect(field(BOX).value).toBe(outputOf('depot'));
    press(name);
    await agree();
    expect(field(BOX).value).toBe(replacement);
    expect(shown('#mc-title')).not.toContain('depot');
  });

  it.each([
    ['another paste', () => analyse(outputOf('harbour'))],
    ['a link', () => act(() => adoptParts(linkTo('harbour')))],
  ])(
    'keeps changed assumptions after a refused paste, and asks before %s replaces them',
    async (_, replace) => {
      open(<MyCluster lang="en" />);
      analyse(outputOf('depot'));
      write(bootTime().labels[0].textContent.trim(), '123');
      leave();
      analyse('no output at all');
      expect(shown('#mc-problem')).not.toBe('');
      analyse(outputOf('depot'));
      replace();
      expect(await decline()).toContain('assumptions');
      expect(bootTime().value).toBe('123');
      replace();
      await agree();
      expect([shown('#mc-title'), bootTime().value]).toEqual([expect.stringContaining('harbour'), '40']);
    },
  );

  it('keeps the report of a link until the reader agrees to clear it', async () => {
    open(<MyCluster lang="en" />, linkTo('depot'));
    press('Analyse');
    press('Clear');
    await decline();
    expect([shown('#mc-title'), location.hash]).toEqual([
      expect.stringContaining('depot'),
      expect.stringContaining('my-cluster='),
    ]);
  });
});

describe('the lab check', () => {
  const openCheck = () => open(<LabCheck lang="en" exercise={{ id: 'build' }} tasks={[]} paths={{}} />);
  const savedGoals = () => progressStore.get('pasted', 'build').met;

  function judge(...verdicts: string[]): void {
    const goals = verdicts.map((verdict, at) => ({ key: `join/${at}`, text: 'A goal', verdict }));
    job.parts = [{ kind: 'judged', tasks: [{ id: 'join', title: 'Join', task: 'Join them.', goals }] }];
    openCheck();
  }

  it('asks before it clears the text', async () => {
    openCheck();
    write(BOX, 'pasted');
    press('Clear');
    await decline();
    expect(field(BOX).value).toBe('pasted');
  });

  it('saves a better result at once, and asks before a met goal is lost', async () => {
    judge('met', 'unmet');
    judge('met', 'met');
    await expectNoQuestion();
    judge('met', 'unseen');
    expect(await decline()).toContain('Goals affected: 1');
    expect(savedGoals()).toHaveLength(2);
    expect(shown('.lc-summary')).toContain('all 2 goals');
    judge('met', 'unseen');
    await agree();
    expect(savedGoals()).toHaveLength(1);
  });
});
