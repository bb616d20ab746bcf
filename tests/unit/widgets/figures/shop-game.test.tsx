import { describe, expect, it } from 'vitest';
import { MOVES_MAX, NEW_GAME } from '#course/models/shop-game/game.ts';
import { playGame } from '#course/models/shop-game/play.ts';
import { REASONS } from '#course/models/shop-game/rounds.ts';
import { LANGUAGES } from '#i18n/language.ts';
import { gameFrame } from '#widgets/figures/shop-game/frame.tsx';
import { GAME_CODEC } from '#widgets/figures/shop-game/link.ts';
import { gameTexts } from '#widgets/figures/shop-game/texts.ts';
import { htmlIn } from '../../support/language.ts';

const frameOf = (moves, time, lang = 'en', layout = 'wide') => {
  const game = { without: [], moves };
  return gameFrame({ lang, layout, game, round: playGame(game), time, startedAt: 0 });
};

describe('a frame of the game', () => {
  it('names the move while time passes, and then gives the outcome and its reason', () => {
    const playing = frameOf(['pmx1'], 1);
    expect(playing).toMatchObject({ result: 'PMX1 has failed. Ten minutes pass.', detail: '' });
    expect(playing.snapshot.missing).toEqual([]);
    const end = frameOf(['pmx1'], playing.nextStop);
    expect(end.result).toMatch(
      /^After 3\smin\s\d+\ss, the shop is open again, on PMX2\. 3 orders are missing, but could still be rescued from PMX1\.$/,
    );
    expect(end.detail).toMatch(/from its replica\. .* PMX1 was also the HA master/);
    expect(end.nextStop).toBeUndefined();
  });

  it('crosses out the orders that go with the last disk, and says what is left', () => {
    const crossesIn = ({ picture }) => htmlIn('en', picture).split('stroke-dasharray="2 3"').length - 1;
    const end = frameOf(['disk1a', 'disk1b'], 60);
    expect(end.result).toBe('The shop is closed. 3 orders are lost for good.');
    expect(end.detail).toContain('Only the replica on PMX2 is left.');
    expect([end, frameOf(['pmx1'], 60), frameOf(['pmx1', 'pmx1'], 60)].map(crossesIn)).toEqual([3, 0, 3]);
  });

  it('reports lost orders only in the round that lost them', () => {
    expect(frameOf(['pmx1', 'link0'], 60).result).toBe('The shop stays open on PMX2.');
  });

  it.each(LANGUAGES.flatMap((lang) => ['wide', 'narrow'].map((layout) => [lang, layout])))(
    'has a handle of its own for each part, named by its word (%s, %s)',
    (lang, layout) => {
      for (const moves of [[], ['pmx1', 'disk2a', 'lan2b', 'link0', 'replication', 'qcable', 'qdevice']]) {
        const { handles, picture } = frameOf(moves, 1, lang, layout);
        expect(new Set(handles.map(({ name }) => name)).size).toBe(15);
        expect(htmlIn(lang, picture)).not.toMatch(/undefined|NaN/);
        for (const one of handles) {
          expect(one.name.toLowerCase()).toContain(one.label.toLowerCase());
          const near = handles.filter(({ x, y }) => Math.hypot(x - one.x, y - one.y) < 44);
          expect(near, one.name).toEqual([one]);
        }
      }
    },
  );

  it.each(LANGUAGES)('has a sentence for each reason in %s', (lang) => {
    for (const reason of Object.keys(REASONS))
      expect(gameTexts(lang)(`why.${reason}`, { node: 'PMX1', other: 'PMX2' })).toMatch(/^[^{]+\.$/);
  });
});

describe('a link to a game', () => {
  it.each([
    NEW_GAME,
    { ...NEW_GAME, challenge: 'missTen' },
    { without: ['qdevice', 'bond', 'majority'], moves: ['pmx2', 'lan1a', 'pmx2'] },
  ])('keeps %j', (game) => {
    expect(GAME_CODEC.decode(GAME_CODEC.encode(game))).toEqual(game);
  });

  it('may be written by hand', () => {
    expect(GAME_CODEC.decode({ without: 'HA.mirror', moves: 'PMX1.' })).toEqual({
      without: ['mirror', 'ha'],
      moves: ['pmx1'],
    });
  });

  it.each([
    { moves: 'pmx3' },
    { moves: 'constructor' },
    { without: 'ups' },
    { moves: 'pmx1', challenge: 'miss' },
    { without: 'majority' },
    { without: 'bond', moves: 'lan1b' },
    { moves: 'pmx1.'.repeat(MOVES_MAX + 1) },
  ])('is refused if it has %j', (fields) => expect(GAME_CODEC.decode(fields)).toBeNull());
});
