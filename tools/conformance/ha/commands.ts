/**
 * Executes the commands in the `cmdlist` file of a case for pve-ha-manager's regression tester
 * (docs/simulator/ha-manager.md, section 2.3).
 */
import { requestCrmShutdown, startCrm } from '#simulator/ha/crm.ts';
import { startLrm } from '#simulator/ha/lrm/lrm.ts';
import { requestLrmShutdown } from '#simulator/ha/lrm/shutdown.ts';
import { nodeNamed, type TesterCluster, type TesterNode } from './cluster.ts';
import {
  crmEnvironment,
  DEFAULT_DYNAMIC_USAGE,
  DEFAULT_STATIC_USAGE,
  lrmEnvironment,
} from './environments.ts';
import { requestedState } from './inputs.ts';
import { changeNode } from './services.ts';

const MIB = 2 ** 20;

/** Starts the cluster resource manager of a node. */
function createCrm(cluster: TesterCluster, node: TesterNode): void {
  node.crm = startCrm(crmEnvironment(cluster, node));
}

/** Starts the local resource manager of a node. */
export function createLrm(cluster: TesterCluster, node: TesterNode): void {
  node.lrm = startLrm(lrmEnvironment(cluster, node));
}

function powerOn(cluster: TesterCluster, node: TesterNode): void {
  if (!node.hasPower) {
    createCrm(cluster, node);
    createLrm(cluster, node);
    node.canAccessFiles = true;
    node.canUpdateView = true;
  }
  node.hasPower = true;
  node.hasNetwork = true;
  node.shutdown = undefined;
}

function powerOff(cluster: TesterCluster, node: TesterNode): void {
  if (node.hasPower) {
    const { crm, lrm } = node;
    if (crm) crmEnvironment(cluster, node).report('killed-by-poweroff', {});
    if (lrm) lrmEnvironment(cluster, node).report('killed-by-poweroff', {});
    node.crm = undefined;
    node.lrm = undefined;
    node.watchdogs.clear();
    node.running.clear();
    node.isLrmRestarting = false;
  }
  node.hasPower = false;
  node.hasNetwork = false;
  node.shutdown = undefined;
}

function endLrm(cluster: TesterCluster, node: TesterNode, kind: 'reboot' | 'shutdown' | 'restart'): void {
  if (node.lrm) requestLrmShutdown(node.lrm, lrmEnvironment(cluster, node), kind);
}

function crmCommand(
  cluster: TesterCluster,
  node: TesterNode,
  [verb = '', mode = '']: readonly string[],
): void {
  switch (verb) {
    case 'stop':
      if (node.crm) requestCrmShutdown(node.crm, crmEnvironment(cluster, node));
      return;
    case 'start':
      if (!node.crm) createCrm(cluster, node);
      return;
    case 'enable-node-maintenance':
    case 'disable-node-maintenance':
      cluster.commands.push(`${verb} ${node.name}`);
      return;
    case 'disarm-ha':
      cluster.commands.push(`disarm-ha ${mode}`);
      return;
    case 'arm-ha':
      cluster.commands.push('arm-ha');
      return;
    default:
      throw new Error(`'crm … ${verb}' is no command of the tester.`);
  }
}

function parseUsage(args: readonly string[]): Record<string, number> {
  const parsed: Record<string, number> = {};
  for (let at = 0; at + 1 < args.length; at += 2) {
    const key = args[at] ?? '';
    parsed[key] = Number(args[at + 1]) * (key.endsWith('mem') ? MIB : 1);
  }
  return parsed;
}

function setUsage<T>(usage: Map<string, T>, sid: string, fallback: T, args: readonly string[]): void {
  usage.set(sid, { ...(usage.get(sid) ?? fallback), ...parseUsage(args) });
}

function addService(cluster: TesterCluster, sid: string, args: readonly string[]): void {
  const [name = '', state = 'started', running = '0'] = args;
  cluster.services[sid] = {
    node: nodeNamed(cluster, name).name,
    state: requestedState(state),
    failback: true,
    max_restart: 1,
    max_relocate: 1,
  };
  if (running === '1') nodeNamed(cluster, name).running.add(sid);
}

function setRequestedState(cluster: TesterCluster, sid: string, word: string): void {
  const config = cluster.services[sid];
  if (config !== undefined) cluster.services[sid] = { ...config, state: requestedState(word) };
}

function deleteService(cluster: TesterCluster, sid: string): void {
  const { [sid]: _, ...rest } = cluster.services;
  cluster.services = rest;
}

function serviceCommand(cluster: TesterCluster, [sid = '', verb = '', ...args]: readonly string[]): void {
  const [first = ''] = args;
  switch (verb) {
    case 'migrate':
    case 'relocate':
    case 'stop':
      cluster.commands.push(`${verb} ${sid} ${first}`);
      return;
    case 'add':
      addService(cluster, sid, args);
      return;
    case 'delete':
      deleteService(cluster, sid);
      return;
    case 'manual-migrate':
      changeNode(cluster, sid, first);
      return;
    case 'lock':
      cluster.guestLocks.set(sid, args[0] ?? 'backup');
      return;
    case 'unlock':
      cluster.guestLocks.delete(sid);
      return;
    case 'set-static-stats':
      setUsage(cluster.staticUsage, sid, DEFAULT_STATIC_USAGE, args);
      return;
    case 'set-dynamic-stats':
      setUsage(cluster.dynamicUsage, sid, DEFAULT_DYNAMIC_USAGE, args);
      return;
    default:
      setRequestedState(cluster, sid, verb);
  }
}

function cfsCommand(node: TesterNode, [what = '', how = '']: readonly string[]): void {
  if (what === 'rw') node.canAccessFiles = how === 'work';
  else node.canUpdateView = how === 'work';
}

/**
 * Executes a command and logs it under `source`. For `delay`, returns the seconds to wait.
 * @throws for an unknown command
 */
export function executeTesterCommand(
  cluster: TesterCluster,
  command: string,
  source = 'cmdlist',
): number | undefined {
  cluster.log.note(cluster.nowS, source, `execute ${command}`);
  const [verb = '', ...args] = command.trim().split(/\s+/);
  const [first = '', second = ''] = args;
  const node = () => nodeNamed(cluster, first);
  switch (verb) {
    case 'power':
      if (second === 'on') powerOn(cluster, node());
      else powerOff(cluster, node());
      return undefined;
    case 'network':
      node().hasNetwork = second === 'on';
      return undefined;
    case 'reboot':
    case 'shutdown':
      node().shutdown = verb;
      endLrm(cluster, node(), verb);
      return undefined;
    case 'restart-lrm':
      node().isLrmRestarting = true;
      endLrm(cluster, node(), 'restart');
      return undefined;
    case 'crm':
      crmCommand(cluster, node(), args.slice(1));
      return undefined;
    case 'service':
      serviceCommand(cluster, args);
      return undefined;
    case 'cfs':
      cfsCommand(node(), args.slice(1));
      return undefined;
    case 'pve-manager-version':
      node().version = args[2] ?? '';
      return undefined;
    case 'delay':
      return Number(first);
    case 'skip-round':
      cluster.skippedRounds[first === 'lrm' ? 'lrm' : 'crm'] = second === '' ? 1 : Number(second);
      return undefined;
    default:
      throw new Error(`'${command}' is no command of the tester.`);
  }
}
