import { describe, expect, it } from 'vitest';
import { nodeSpans } from '#simulator/story/node-spans.ts';
import { openShell } from '../../support/shell.ts';

const states = (spans: ReturnType<typeof nodeSpans>) => spans.map(({ state }) => state);

describe('the state history of a node', () => {
  it('is quorate, off, boots and is quorate again around a power cut', () => {
    const { world, fault, advance } = openShell('trio');
    advance(60_000);
    const cutMs = world.kernel.nowMs;
    fault({ kind: 'power-off', host: 'PMX1' });
    advance(60_000);
    const backMs = world.kernel.nowMs;
    fault({ kind: 'power-on', host: 'PMX1' });
    advance(120_000);
    const spans = nodeSpans(world, 'PMX1');
    expect(states(spans)).toEqual(['boots', 'quorate', 'off', 'boots', 'quorate']);
    expect(spans[2]).toEqual({ state: 'off', sinceMs: cutMs, untilAtMs: backMs });
    expect(spans.at(-1)).not.toHaveProperty('untilAtMs');
    for (const [at, { untilAtMs }] of spans.slice(0, -1).entries())
      expect(untilAtMs).toBe(spans[at + 1]?.sinceMs);
  });

  it('ends as blocked without a majority', () => {
    const { world, fault, advance } = openShell('pair');
    fault({ kind: 'power-off', host: 'PMX2' });
    advance(30_000);
    expect(states(nodeSpans(world, 'PMX1')).at(-1)).toBe('blocked');
  });

  it('ends as up on a standalone node', () => {
    const { world, advance } = openShell('empty-pair');
    advance(1000);
    expect(states(nodeSpans(world, 'PMX1'))).toEqual(['boots', 'up']);
  });
});
