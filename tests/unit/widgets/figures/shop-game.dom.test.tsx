/** The game's challenges over reloads, links and skipping. The simulator plays in place of the worker. */
import { cleanup, fireEvent, render, within } from '@testing-library/preact/pure';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { CHALLENGES, NEW_GAME } from '#course/models/shop-game/game.ts';
import { playGame } from '#course/models/shop-game/play.ts';
import ShopGame from '#widgets/figures/shop-game/ShopGame.tsx';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { playFrames, press, setInView } from '../../support/dom.ts';

vi.mock('#widgets/figures/shop-game/useRounds.ts', async () => {
  const { useMemo } = await import('preact/hooks');
  const { playGame } = await import('#course/models/shop-game/play.ts');
  return {
    useRounds: (game) => ({
      status: 'ready',
      played: useMemo(() => ({ game, round: playGame(game) }), [`${game.without} ${game.moves}`]),
    }),
  };
});

const start = playGame(NEW_GAME);
const page = () => within(document.body);
const asked = () => document.querySelector('.live-ask').textContent;
const finishRound = () => playFrames(7000);

function open(hash = '') {
  cleanup();
  adoptParts(hash);
  render(<ShopGame lang="en" start={start} titles={{}} />);
  setInView(document.querySelector('.shop-game'));
}

beforeEach(() => void progressStore.clear());
afterEach(cleanup);

it('counts a challenge when its round is over, and remembers it', () => {
  open('#?shop=moves:lan1a');
  finishRound();
  press('Cut LAN 2 of PMX1');
  playFrames(500);
  expect(asked()).toMatch(/^Challenge 1 of 5/);
  finishRound();
  expect(asked()).toMatch(/^Challenge 1 solved/);
  open();
  expect(asked()).toMatch(/^Challenge 2 of 5/);
});

it('keeps the moves and safeguards when a challenge is skipped, and links to the next', () => {
  open('#?shop=without:ha,moves:link0');
  press('Skip challenge');
  expect(location.hash).toMatch(/shop=sum:\w+,without:ha,moves:link0,challenge:loseOrder/);
  open(location.hash);
  expect(asked()).toMatch(/^Challenge 2 of 5/);
  press('Again');
  expect(location.hash).toMatch(/shop=sum:\w+,challenge:loseOrder$/);
});

it('opens a link that names no challenge under the one that its moves meet', () => {
  open('#?shop=moves:replication.pmx1');
  finishRound();
  expect(asked()).toMatch(/^Challenge 4 solved/);
  press('Next challenge');
  expect(location.hash).toMatch(/shop=sum:\w+,challenge:sellTwice$/);
});

it('congratulates on the last challenge, and lets the reader play them again', () => {
  for (const one of CHALLENGES.slice(1)) progressStore.set('runs', `page:tour shop-${one}`, { solved: '1' });
  open('#?shop=moves:lan1a.lan1b,challenge:closeShop');
  finishRound();
  expect(asked()).toContain('All challenges solved');
  press('Next challenge');
  expect(asked()).toMatch(/^Challenge 2 solved/);
});

it('starts a new game for the next challenge, with all safeguards and cables', () => {
  open('#?shop=moves:link0.link1,challenge:sellTwice');
  fireEvent.click(page().getByLabelText('Majority rule'));
  finishRound();
  expect(document.body.textContent).toContain('each sells the last bicycle');
  press('Next challenge');
  expect(asked()).toMatch(/^Challenge 1 of 5/);
  expect(page().getByLabelText('Majority rule').checked).toBe(true);
  expect(location.hash).not.toMatch(/moves|without/);
  expect(document.body.textContent).toContain('The shop is open on PMX1');
});

it('says that a damaged link cannot be read, and opens a new game', () => {
  open('#?shop=moves:pmx3');
  expect(document.body.textContent).toMatch(/The shop is open on PMX1.*cannot be read/);
});
