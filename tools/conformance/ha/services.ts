/**
 * The services of HA test cases: simulated guests, and artificial `fa:` services whose id digits encode how they fail
 * (ha-manager.md, section 2.6).
 */
import type { HaMessages, HaMessageType } from '#simulator/ha/messages.ts';
import { type MoveKind, type Sid, serviceType } from '#simulator/ha/types.ts';
import { nodeNamed, type TesterCluster, type TesterNode } from './cluster.ts';

type Report = <K extends HaMessageType>(type: K, data: HaMessages[K]) => void;
type Action = HaMessages['guest-locked']['action'];

function failureDigit(sid: Sid, position: number): number {
  return serviceType(sid) === 'fa' ? Number(sid.slice(3)[position] ?? '0') : 0;
}

/**
 * Counts an attempt to start (`position` = 1) or move (`position` = 2) a service, and returns whether it succeeds.
 * The digit at that position of an `fa:` id is the number of attempts that fail first. A non-zero digit at position 5
 * limits the failures to that node.
 */
function attemptAction(cluster: TesterCluster, node: TesterNode, sid: Sid, position: 1 | 2): boolean {
  const failingNodeNumber = failureDigit(sid, 5);
  const requiredFailures =
    failingNodeNumber !== 0 && node.name !== `node${failingNodeNumber}` ? 0 : failureDigit(sid, position);
  const key = `${sid} ${position}`;
  const failed = cluster.failures.get(key) ?? 0;
  if (failed < requiredFailures) {
    cluster.failures.set(key, failed + 1);
    return false;
  }
  cluster.failures.delete(key);
  return true;
}

/** Returns whether the guest is locked, and logs the lock if so. */
function isLocked(cluster: TesterCluster, sid: Sid, action: Action, report: Report): boolean {
  const lock = cluster.guestLocks.get(sid);
  if (lock === undefined) return false;
  report('guest-locked', { sid, lock, action });
  return true;
}

export function startService(
  cluster: TesterCluster,
  node: TesterNode,
  sid: Sid,
  report: Report,
): 'done' | 'failed' {
  if (isLocked(cluster, sid, 'start', report) || !attemptAction(cluster, node, sid, 1)) return 'failed';
  node.running.add(sid);
  return 'done';
}

export function stopService(
  cluster: TesterCluster,
  node: TesterNode,
  sid: Sid,
  report: Report,
): 'done' | 'failed' {
  if (isLocked(cluster, sid, 'shutdown', report) || failureDigit(sid, 3) !== 0) return 'failed';
  node.running.delete(sid);
  return 'done';
}

/** Returns the kind of move to perform. A running container cannot migrate live, so it is relocated instead. */
function moveKind(node: TesterNode, sid: Sid, requestedKind: MoveKind, report: Report): MoveKind {
  if (requestedKind !== 'migrate' || serviceType(sid) !== 'ct' || !node.running.has(sid))
    return requestedKind;
  report('container-not-live', {});
  return 'relocate';
}

export function moveService(
  cluster: TesterCluster,
  node: TesterNode,
  { sid, target, kind: requestedKind }: HaMessages['move-begins'],
  report: Report,
): 'done' | 'failed' {
  if (!attemptAction(cluster, node, sid, 2)) return 'failed';
  const kind = moveKind(node, sid, requestedKind, report);
  report('move-begins', { sid, kind, target });
  if (isLocked(cluster, sid, kind, report)) return 'failed';
  if (kind === 'relocate' && node.running.has(sid)) {
    report('relocate-stops', { sid });
    report('stop-done', { sid });
  }
  changeNode(cluster, sid, target);
  node.running.delete(sid);
  report('move-ends', { sid, kind, target });
  return 'done';
}

/** Assigns a service to another node. */
export function changeNode(cluster: TesterCluster, sid: Sid, target: string): void {
  const config = cluster.services[sid];
  nodeNamed(cluster, target);
  if (config !== undefined) cluster.services[sid] = { ...config, node: target };
}
