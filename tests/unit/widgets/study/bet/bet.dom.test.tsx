import { expect, it, vi } from 'vitest';
import BetWidget from '#widgets/study/bet/Bet.tsx';
import { press } from '../../../support/dom.ts';
import { agree, decline, expectNoQuestion } from '../../../support/question.ts';
import { expectShown, leave, open, reset, shown, write } from '../../explorables/widget-page.ts';
import { prepareProgress, rereadProgress } from '../saved-progress.ts';

prepareProgress();

const ANSWERS = {
  'dual-node': { downtime: '3 min 42 s', lostData: '4 min', seconds: { downtime: 222, lostData: 240 } },
};
const fields = () => [...document.querySelectorAll<HTMLInputElement>('input[type="text"]')];

function openBet(): void {
  rereadProgress();
  open(<BetWidget lang="en" answers={ANSWERS} />);
}

function placeBet(): void {
  write(/downtime/i, '2.5 min');
  write(/data loss/i, 'None');
  leave();
  press('Place your bet');
}

it('is placed, restored on the next visit, changed and deleted', async () => {
  openBet();
  placeBet();
  expectShown('Your bet is saved');
  expectShown('The downtime was 72 s longer than your bet');
  openBet();
  expectShown('This is your saved bet');
  expect(shown('table')).toMatch(/Two servers.*bet: 2\.5 min.*bet: 0 s/);
  press('Change your bet');
  expectShown('You are changing your bet');
  expect(fields()[0].value).toMatch(/2\.5.min/);
  reset();
  await decline();
  expect(JSON.stringify({ ...localStorage })).toContain('dual-node');
  reset();
  await agree();
  expectShown('Your bet has been deleted');
  expect(JSON.stringify({ ...localStorage })).not.toContain('dual-node');
});

it('asks before Reset discards a guess that is not placed yet, but not over an empty form', async () => {
  openBet();
  reset();
  await expectNoQuestion();
  write(/downtime/i, '2.5 min');
  leave();
  reset();
  await decline();
  expect(fields()[0].value).toMatch(/2\.5.min/);
});

it.each([
  ['v1|scribble', 'damaged'],
  ['v9|later', 'newer version'],
])('leaves the stored bet %s as it is, with a notice', (stored, notice) => {
  localStorage.setItem('quorate.wager', stored);
  openBet();
  expectShown(notice);
  expect(fields()).toHaveLength(2);
  expect(localStorage.getItem('quorate.wager')).toBe(stored);
});

it('opens a stored bet on all three architectures with its six values', () => {
  localStorage.setItem('quorate.wager', 'v1|single-node:8h,0s|dual-node:7min,13s|ceph:1min,0s');
  openBet();
  expect(shown('table')).toMatch(/8 h.*0 s.*7 min.*13 s.*1 min.*0 s/);
  press('Change your bet');
  expect(fields()).toHaveLength(6);
});

it('stays on the page when the browser refuses to store it', () => {
  const refuse = () => {
    throw new Error('refused');
  };
  vi.stubGlobal('localStorage', { length: 0, getItem: () => null, setItem: refuse });
  openBet();
  placeBet();
  expectShown(/does not allow/);
  expect(shown('table')).toMatch(/your bet: 2\.5 min/);
});
