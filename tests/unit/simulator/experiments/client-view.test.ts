import { describe, expect, it } from 'vitest';
import { clientView, downtimeMs, missingRecords } from '#simulator/experiments/client-view.ts';
import { emptyGuestsState } from '#simulator/guests/subsystem.ts';
import type { LostData, UptimePeriod } from '#simulator/guests/types.ts';
import type { SimEvent } from '#simulator/kernel/types.ts';

const S = 1000;
const during = { sinceMs: 0, untilMs: 100 * S };

function viewOf(answering: UptimePeriod[], lostData: LostData[] = [], events: SimEvent[] = []) {
  const guests = {
    ...emptyGuestsState(),
    clientNetwork: 'lan',
    answering: { 100: answering },
    lostData: { 100: lostData },
  };
  return clientView({ guests, events, hardware: { networks: { lan: { switch: 'lan' } } } }, '100', during);
}

function cable(
  seq: number,
  atS: number,
  state: 'plugged' | 'unplugged',
  network = 'lan',
): SimEvent<'hardware.cable'> {
  const data = { nic: 'eno1', network, cable: state };
  return { seq, atMs: atS * S, type: 'hardware.cable', host: 'PMX1', data };
}

describe('a client in the LAN', () => {
  it('sees an outage while the guest is down or its host is unplugged from the LAN', () => {
    const away = viewOf(
      [
        { host: 'PMX1', sinceMs: -S, untilAtMs: 40 * S },
        { host: 'PMX2', sinceMs: 50 * S },
      ],
      [],
      [cable(1, 10, 'unplugged'), cable(2, 15, 'plugged'), cable(3, 60, 'unplugged')],
    );
    expect(away.outages).toEqual([
      { sinceMs: 10 * S, untilMs: 15 * S },
      { sinceMs: 40 * S, untilMs: 50 * S },
    ]);
    expect(downtimeMs(away)).toBe(15 * S);
    expect(away.isAnswered).toBe(true);
  });

  it('is unaffected by an unplugged cable of another network', () => {
    const { outages } = viewOf([{ host: 'PMX1', sinceMs: 0 }], [], [cable(1, 10, 'unplugged', 'corosync0')]);
    expect(outages).toEqual([]);
  });

  it('does not notice a pause that falls between two of its writes', () => {
    const moved = viewOf([
      { host: 'PMX1', sinceMs: 0, untilAtMs: 20_100 },
      { host: 'PMX2', sinceMs: 20_120 },
    ]);
    expect(moved.outages).toEqual([]);
  });

  it('counts only acknowledged writes as lost, not the time in which the guest was unreachable', () => {
    const client = viewOf(
      [{ host: 'PMX1', sinceMs: 0, untilAtMs: 80 * S }],
      [{ foundAtMs: 90 * S, fromMs: 30 * S, untilMs: 80 * S }],
      [cable(1, 50, 'unplugged')],
    );
    expect(missingRecords(client)).toBe(19);
    expect(client.isAnswered).toBe(false);
  });
});
