import { describe, expect, it } from 'vitest';
import { acquireLock, LOCK_LIFETIME_MS, releaseLock, renewLock } from '#simulator/pmxcfs/locks.ts';
import { createPmxcfsLab } from './lab.ts';

/** The first attempt removes an expired lock, so the second shows whether it had expired. */
function secondAttempt(lab: ReturnType<typeof createPmxcfsLab>, host: string) {
  lab.act((ctx) => acquireLock(ctx, host, 'x'));
  return lab.ask((ctx) => acquireLock(ctx, host, 'x'));
}

describe('a lock below /etc/pve/priv/lock', () => {
  it('is held by one node in the whole cluster until it is released', () => {
    const lab = createPmxcfsLab('pair');
    expect(lab.ask((ctx) => acquireLock(ctx, 'PMX1', 'x'))).toBeTypeOf('object');
    expect(lab.ask((ctx) => acquireLock(ctx, 'PMX2', 'x'))).toBe('busy');
    lab.act((ctx) => releaseLock(ctx, 'PMX1', 'x'));
    expect(lab.ask((ctx) => acquireLock(ctx, 'PMX2', 'x'))).toBeTypeOf('object');
  });

  it('has not expired after exactly 120 s', () => {
    const lab = createPmxcfsLab('pair');
    lab.act((ctx) => acquireLock(ctx, 'PMX1', 'x'));
    lab.wait(LOCK_LIFETIME_MS);
    expect(secondAttempt(lab, 'PMX2')).toBe('busy');
  });

  it('is removed by the first attempt after 121 s and taken by the second', () => {
    const lab = createPmxcfsLab('pair');
    const takenAtMs = lab.ask((ctx) => ctx.nowMs);
    lab.act((ctx) => acquireLock(ctx, 'PMX1', 'x'));
    lab.wait(LOCK_LIFETIME_MS + 1000);
    expect(lab.ask((ctx) => acquireLock(ctx, 'PMX2', 'x'))).toBe('busy');
    expect(lab.ask((ctx) => renewLock(ctx, 'PMX1', 'x'))).toBe(false);
    expect(lab.ask((ctx) => acquireLock(ctx, 'PMX2', 'x'))).toEqual({ abandonedAtMs: takenAtMs });
  });

  it('is renewed only by the node that has it', () => {
    const lab = createPmxcfsLab('pair');
    lab.act((ctx) => acquireLock(ctx, 'PMX1', 'x'));
    expect(lab.ask((ctx) => renewLock(ctx, 'PMX2', 'x'))).toBe(false);
    lab.wait(LOCK_LIFETIME_MS - 1);
    expect(lab.ask((ctx) => renewLock(ctx, 'PMX1', 'x'))).toBe(true);
    lab.wait(LOCK_LIFETIME_MS - 1);
    expect(secondAttempt(lab, 'PMX2')).toBe('busy');
  });

  it('does not expire for a node that has just booted with old files', () => {
    const lab = createPmxcfsLab('pair-qdevice');
    lab.act((ctx) => acquireLock(ctx, 'PMX2', 'x'));
    lab.fault({ kind: 'power-off', host: 'PMX1' });
    lab.fault({ kind: 'power-off', host: 'PMX2' });
    lab.wait(10 * LOCK_LIFETIME_MS);
    lab.fault({ kind: 'power-on', host: 'PMX1' });
    lab.wait(LOCK_LIFETIME_MS);
    expect(secondAttempt(lab, 'PMX1')).toBe('busy');
    lab.wait(60_000);
    expect(secondAttempt(lab, 'PMX1')).toBeTypeOf('object');
  });

  it('cannot be taken without quorum', () => {
    const lab = createPmxcfsLab('pair');
    lab.fault({ kind: 'power-off', host: 'PMX2' });
    lab.wait(15_000);
    expect(lab.ask((ctx) => acquireLock(ctx, 'PMX1', 'x'))).toBe('no-quorum');
  });
});
