/** Converts the reports of the HA daemons to steps of a fault story (see `step.ts`). */
import { ACTIVE_ROUND_MS } from '../ha/live/rounds.ts';
import type { HaWait } from '../ha/live/types.ts';
import { agentLock, LOCK_LIFETIME_S, MANAGER_LOCK, OFFLINE_DELAY_S } from '../ha/types.ts';
import type { SimEvent } from '../kernel/types.ts';
import type { StepDraft } from './step.ts';

const WAIT_MS = { 'offline-delay': OFFLINE_DELAY_S * 1000, 'lock-lifetime': LOCK_LIFETIME_S * 1000 } as const;

function waiting(waited: HaWait | undefined): Pick<StepDraft, 'waitedFor'> {
  if (waited === undefined) return {};
  return { waitedFor: { what: waited.for, ms: WAIT_MS[waited.for], sinceMs: waited.sinceMs } };
}

/** The VMID in a service id such as `vm:100`. */
function vmidOf(sid: string): string {
  return sid.slice(sid.indexOf(':') + 1);
}

function lockTaken({ host = '', data }: SimEvent<'ha.report'>): StepDraft | undefined {
  const { lock = '' } = data.report.facts;
  if (lock === MANAGER_LOCK) return { what: { kind: 'new-manager' }, about: [host], ...waiting(data.waited) };
  if (lock === agentLock(host))
    return data.waited && { what: { kind: 'lock-regained' }, about: [host], ...waiting(data.waited) };
  const node = lock.slice('ha_agent_'.length, -'_lock'.length);
  return { what: { kind: 'lock-free' }, about: [node], ...waiting(data.waited) };
}

function nodeState({ data }: SimEvent<'ha.report'>): StepDraft | undefined {
  const { node = '', from, to } = data.report.facts;
  if (to === 'fence') return { what: { kind: 'fence' }, about: [node], ...waiting(data.waited) };
  if (to !== 'unknown' || from === 'fence') return undefined;
  return {
    what: { kind: 'node-unknown' },
    about: [node],
    waitedFor: { what: 'manager-round', maxMs: ACTIVE_ROUND_MS },
  };
}

/** The story step for a report; undefined if it has none. */
export function stepOfHaReport(event: SimEvent<'ha.report'>): StepDraft | undefined {
  const { daemon, report } = event.data;
  const { sid = '', from = '', to = '' } = report.facts;
  switch (report.type) {
    case 'lock-acquired':
      return lockTaken(event);
    case 'lock-lost':
      return daemon === 'lrm' ? { what: { kind: 'lock-lost' }, about: [event.host ?? ''] } : undefined;
    case 'node-state':
      return nodeState(event);
    case 'recovered':
      return { what: { kind: 'recovered', from, to }, about: [vmidOf(sid)] };
    case 'recovery-no-node':
      return { what: { kind: 'no-place' }, about: [vmidOf(sid)] };
    default:
      return undefined;
  }
}
