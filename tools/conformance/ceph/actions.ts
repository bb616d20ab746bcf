/**
 * Executes the actions (`@` lines) of a recording of a real Ceph cluster on the simulated cluster (`lab`). A frozen
 * daemon or a stopped monitor is simulated by unplugging its host.
 */
import { recoveringOsds } from '#simulator/ceph/recovery.ts';
import type { CephLab } from './lab.ts';

/** The pause in `stop osd.1, then osd.2`, where the recording script waited for the first daemon to exit. */
const PAUSE_BETWEEN_DAEMONS_MS = 8000;
const RECOVERY_LIMIT_MS = 3_600_000;
/** Action lines that only introduce the commands after them. */
const HEADINGS = /^(?:start$|size \d|min_size \d|noout|unset|out by hand|grace is kept)/;

function setService(lab: CephLab, verb: 'start' | 'stop', daemon: string): void {
  if (daemon.startsWith('mon.')) lab.setCable(daemon, verb === 'start' ? 'plug' : 'unplug');
  else lab.type(lab.hostOf(daemon), `systemctl ${verb} ${daemon.replace('osd.', 'ceph-osd@')}`);
}

function awaitRecovery({ world, cluster, wait }: CephLab): void {
  const endMs = world.kernel.nowMs + RECOVERY_LIMIT_MS;
  while (recoveringOsds(cluster).size > 0 && world.kernel.nowMs < endMs) wait(1000);
}

/**
 * Executes one action. `frozen` tracks the frozen daemons, which `thaw` without arguments resumes.
 * @throws for an unknown action
 */
export function executeCephAction(lab: CephLab, frozen: Set<string>, text: string): void {
  if (HEADINGS.test(text)) return;
  const [verb, ...words] = text.split(/,? /);
  const [first = '', host = ''] = words;
  if (verb === 'freeze' || verb === 'thaw') {
    for (const daemon of words.length > 0 ? words : [...frozen]) {
      lab.setCable(daemon, verb === 'thaw' ? 'plug' : 'unplug');
      if (verb === 'thaw') frozen.delete(daemon);
      else frozen.add(daemon);
    }
  } else if (verb === 'start' || verb === 'stop') {
    for (const word of words) {
      if (word === 'then') lab.wait(PAUSE_BETWEEN_DAEMONS_MS);
      else setService(lab, verb, word);
    }
  } else if (verb === 'destroy')
    lab.type(lab.hostOf(first), `pveceph osd destroy ${first.slice(4)} --cleanup`);
  else if (verb === 'create') lab.type(host, `pveceph osd create /dev/${lab.freeDisk(host)}`);
  else if (text === 'recovery finished') awaitRecovery(lab);
  else throw new Error(`The action '${text}' is not known.`);
}
