/** Released props and members work under their old names. */
import { render } from 'preact-render-to-string';
import { expect, test, vi } from 'vitest';
import { immediate } from '../../../src/shell/immediate.ts';
import { shellSubsystem } from '../../../src/shell/session/subsystem.ts';
import type { Program } from '../../../src/shell/types.ts';
import { whileCalm } from '../../../src/simulator/kernel/calm.ts';
import { createEngine } from '../../../src/simulator/kernel/engine.ts';
import { remembering } from '../../../src/simulator/kernel/remembering.ts';
import { cloneWorld } from '../../../src/simulator/kernel/simulation.ts';
import type { Room } from '../../../src/simulator/kernel/types.ts';
import { Examples } from '../../../src/widgets/explorable/Examples.tsx';
import { wordIn } from '../../../src/widgets/fields/link-fields.ts';
import { LinkedFrame } from '../../../src/widgets/frame/LinkedFrame.tsx';
import { useLinkedSettings } from '../../../src/widgets/frame/useLinkedSettings.ts';
import { WidgetFrame } from '../../../src/widgets/frame/WidgetFrame.tsx';
import { TestShell } from '../shell/small-world.ts';
import { type ToyWorld, toyDefinition } from '../simulator/kernel/toy-subsystem.ts';

test('a program that keeps its progress in `process.memory` resumes in a copy of the World', () => {
  const program: Program = {
    name: 'old',
    summary: { de: '', en: '' },
    *run(process) {
      const origin = process.recall('agentCommand') ? 'resumed' : 'started';
      const { untilMs } = process.memory('agentCommand', () => ({
        kind: 'agentCommand',
        pid: 1,
        untilMs: process.ctx.nowMs + 1_000,
      }));
      yield { for: 'time', ms: untilMs - process.ctx.nowMs };
      process.forget();
      process.out(`${origin} ${untilMs} ${process.shareOut('/etc/hosts')}\n`);
      return yield* immediate(() => 0);
    },
  };
  const engine = createEngine(cloneWorld(new TestShell().simulation.world, []), [shellSubsystem([program])]);
  engine.apply({ kind: 'shell.line', session: 'PMX1', text: 'old' });
  engine.runUntil(500);
  const copy = createEngine(cloneWorld(engine.world, []), [shellSubsystem([program])]);
  copy.runUntil(1_000);
  expect(copy.world.output.map(({ text }) => text).join('')).toContain('resumed 1000 false');
});

test.each([
  [['toy.tick'], 1],
  [[], 2],
] as const)('with `steady: %j`, two cached queries compute %i times', (steady, times) => {
  const compute = vi.fn();
  const cached = whileCalm(compute);
  const room: Room<ToyWorld> = {
    ...toyDefinition.subsystems[0](),
    steady,
    timers: { 'toy.tick': (ctx) => void [cached(ctx, 'a'), cached(ctx, 'a')] },
  };
  createEngine(toyDefinition.start(), [room]).apply({ kind: 'toy.count', name: 'a' });
  expect(compute).toHaveBeenCalledTimes(times);
});

test('`remembering` caches results and accepts a known one', () => {
  const split = remembering((text) => [...text]);
  split.know('known', []);
  expect(split('ab')).toBe(split('ab'));
  expect(split('known')).toEqual([]);
});

test('the frame announces `happened`', () => {
  const html = render(<WidgetFrame lang="en" id="a" title="" stage="" happened="Fenced." />);
  expect(html).toMatch(/aria-live="off"[^>]*>Fenced\./);
});

test('the linked frame of 0.2.0 shows `stage` and `happened`', () => {
  function Widget() {
    const linked = useLinkedSettings({ id: 'a', initial: 3, encode: () => ({}), decode: () => null });
    return (
      <LinkedFrame
        lang="en"
        linked={linked}
        text={String}
        stage={<b>{linked.settings}</b>}
        happened="Fenced."
      />
    );
  }
  expect(render(<Widget />)).toMatch(/<b>3<\/b>.*aria-live="off"[^>]*>Fenced\./);
});

test('`Examples` marks the current example and loads another by its name', () => {
  const load = vi.fn();
  const row = Examples({
    lang: 'en',
    names: ['pair', 'trio'],
    label: String,
    isCurrent: (name) => name === 'trio',
    load,
  });
  expect(render(row)).toMatch(/aria-current="false"[^>]*>pair.*aria-current="true"[^>]*>trio/);
  row.props.linked.change(row.props.presets.pair);
  expect(load).toHaveBeenCalledWith('pair');
});

test.each([
  [{}, 'on'],
  [{ ha: 'off' }, 'off'],
  [{ ha: 'banana' }, null],
])('`wordIn` reads %j as %s', (fields, word) => {
  expect(wordIn(fields, 'ha', 'on', ['on', 'off'])).toBe(word);
});
