/**
 * The main loop for HA test cases, modelled on pve-ha-manager's regression tester (docs/simulator/ha-manager.md,
 * sections 2.1 and 2.2). In each round, every daemon runs one iteration. Every fifth round, the case's next batch of
 * commands is executed.
 */
import { iterateCrm } from '#simulator/ha/crm.ts';
import { iterateLrm } from '#simulator/ha/lrm/lrm.ts';
import type { HaRecording } from '../recording.ts';
import { createCluster, type TesterCluster, type TesterNode } from './cluster.ts';
import { createLrm, executeTesterCommand } from './commands.ts';
import { crmEnvironment, lrmEnvironment } from './environments.ts';
import { readCase } from './inputs.ts';

const ROUND_S = 20;
const ROUNDS_PER_BATCH = 5;
/** How long the run continues after the last command. It then ends when the next batch would be due. */
const LINGER_S = 500;
const LONGEST_RUN_S = 10_000;
const WATCHDOG_S = 60;

/** Runs one iteration of a daemon at the cluster's time. Returns false when the daemon has exited. */
function iterate(
  cluster: TesterCluster,
  node: TesterNode,
  kind: 'crm' | 'lrm',
  step: () => boolean,
): boolean {
  node.clocksS[kind] = cluster.nowS;
  const isStillRunning = step();
  node.clocksS[kind] += 1;
  cluster.nowS = Math.max(cluster.nowS, node.clocksS[kind]);
  return isStillRunning;
}

function crmRound(cluster: TesterCluster, node: TesterNode): void {
  const { crm } = node;
  if (crm === undefined || cluster.skippedRounds.crm > 0) return;
  const env = crmEnvironment(cluster, node);
  if (iterate(cluster, node, 'crm', () => iterateCrm(crm, env))) return;
  env.report('loop-end', {});
  node.crm = undefined;
  const { shutdown } = node;
  if (shutdown === undefined) return;
  executeTesterCommand(cluster, `power ${node.name} off`, shutdown);
  if (shutdown === 'reboot') executeTesterCommand(cluster, `power ${node.name} on`, shutdown);
}

function lrmRound(cluster: TesterCluster, node: TesterNode): void {
  const { lrm } = node;
  if (lrm === undefined || cluster.skippedRounds.lrm > 0) return;
  const env = lrmEnvironment(cluster, node);
  if (iterate(cluster, node, 'lrm', () => iterateLrm(lrm, env))) return;
  env.report('loop-end', {});
  node.lrm = undefined;
  if (node.isLrmRestarting) {
    node.isLrmRestarting = false;
    createLrm(cluster, node);
  } else if (node.shutdown !== undefined)
    executeTesterCommand(cluster, `crm ${node.name} stop`, node.shutdown);
}

function checkWatchdogs(cluster: TesterCluster): void {
  for (const node of cluster.nodes) {
    const hasExpired = [...node.watchdogs.values()].some((fedAtS) => cluster.nowS - fedAtS > WATCHDOG_S);
    if (!hasExpired) continue;
    executeTesterCommand(cluster, `power ${node.name} off`, 'watchdog');
    cluster.log.note(cluster.nowS, 'hardware', `server '${node.name}' stopped by poweroff (watchdog)`);
  }
}

function logSkippedRounds({ log, nodes, nowS, skippedRounds }: TesterCluster): void {
  const [first] = nodes;
  if (skippedRounds.crm > 0 && first?.crm) log.note(nowS, 'run-loop', 'skipping CRM round');
  if (skippedRounds.lrm > 0 && first?.lrm) log.note(nowS, 'run-loop', 'skipping LRM round');
}

function runRound(cluster: TesterCluster, watch: (cluster: TesterCluster) => void): void {
  const startS = cluster.nowS;
  const lengthS = Math.max(ROUND_S, 2 * cluster.nodes.length);
  logSkippedRounds(cluster);
  for (const node of cluster.nodes) {
    crmRound(cluster, node);
    lrmRound(cluster, node);
    watch(cluster);
    checkWatchdogs(cluster);
  }
  const { skippedRounds } = cluster;
  skippedRounds.crm = Math.max(0, skippedRounds.crm - 1);
  skippedRounds.lrm = Math.max(0, skippedRounds.lrm - 1);
  cluster.nowS = Math.max(cluster.nowS, startS + lengthS);
  for (const { clocksS } of cluster.nodes) Object.assign(clocksS, { crm: cluster.nowS, lrm: cluster.nowS });
}

/** Executes a batch of commands and returns the time at which the command list resumes. */
function runBatch(cluster: TesterCluster, batch: readonly string[]): number {
  let waitS = 0;
  for (const command of batch) waitS = Math.max(waitS, executeTesterCommand(cluster, command) ?? 0);
  return cluster.nowS + waitS;
}

/**
 * Runs a test case and returns its log.
 * @param watch called with the cluster after each node's turn
 * @throws when the case has an unknown file or command
 */
export function runCase(
  files: HaRecording['files'],
  watch: (cluster: TesterCluster) => void = () => {},
): readonly string[] {
  const cluster = createCluster(readCase(files));
  const { log } = cluster;
  const batches = [...cluster.files.cmdlist];
  log.note(0, 'hardware', 'starting simulation');
  let nextCommandAtS = 0;
  let lastCommandAtS = 0;
  for (let loops = 0; cluster.nowS <= LONGEST_RUN_S;) {
    runRound(cluster, watch);
    if (cluster.nowS < nextCommandAtS) continue;
    if (loops % ROUNDS_PER_BATCH === 0) {
      const batch = batches.shift();
      if (batch !== undefined) {
        nextCommandAtS = runBatch(cluster, batch);
        if (batch.length > 0) lastCommandAtS = cluster.nowS;
      } else if (cluster.nowS - lastCommandAtS > LINGER_S) {
        log.note(cluster.nowS, 'hardware', 'exit simulation - done');
        return log.lines;
      }
    }
    loops += 1;
  }
  return log.lines;
}
