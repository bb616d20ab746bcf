import { expect, it } from 'vitest';
import { DemoScreen } from '#widgets/activities/demo/screen.ts';
import { TerminalController } from '#widgets/workbench/terminal/terminal-controller.ts';
import { openScene } from '../../workbench/scene/open-scene.ts';

function durations(prefersReducedMotion: boolean): number[] {
  const scene = openScene('typing', { scenario: 'empty-pair', lang: 'de', pace: 'paused' });
  const screen = new DemoScreen(scene, new TerminalController(scene, ['PMX1']), { prefersReducedMotion });
  const typed = [...'ls'].map((character) => ({ kind: 'type', session: 'PMX1', character }));
  return [...typed, { kind: 'enter', session: 'PMX1' }].map((cue) => screen.show(cue));
}

it('with reduced motion, a line appears at once and stays for its typing time', () => {
  const [first, second, enter] = durations(false);
  expect(Math.min(first, second)).toBeGreaterThan(0);
  expect(durations(true)).toEqual([0, 0, first + second + enter]);
});
