/** The web interface's buttons for a node's system services: Start, Stop, Restart and the log. */
import { serviceRows } from '#shell/api/node-settings.ts';
import type { Action, Context } from '../../action.ts';
import { commandLine, readArguments } from '../../command-line.ts';

type Verb = 'start' | 'stop' | 'restart';

/** Services that the web interface depends on. It does not stop them, and cannot start them while they are stopped. */
const ESSENTIAL = ['pveproxy', 'pvedaemon', 'pve-cluster'];

function isPossible(verb: Verb, { world, node, row }: Context): boolean {
  const service = serviceRows(world, node).find(({ name }) => name === row);
  if (!service || (verb === 'stop' && ESSENTIAL.includes(row ?? ''))) return false;
  if (service.state === 'running') return verb !== 'start';
  return verb === 'start' && service['unit-state'] !== 'masked';
}

function serviceAction(verb: Verb): Action {
  const id = `service.${verb}`;
  return {
    id,
    label: verb,
    needsRow: true,
    showsTask: true,
    isEnabled: (context) => isPossible(verb, context),
    request: ({ node, row = '' }) => ({
      host: node,
      line: commandLine(['systemctl', verb, row]),
      task: { type: `srv${verb}`, id: row },
    }),
    recognize({ host, words }, world) {
      const units = readArguments(words, `systemctl ${verb}`)?.positional ?? [];
      if (units.length === 0 || !world.os[host]?.units.pveproxy) return undefined;
      const rows = units.map((unit) => unit.replace(/\.service$/, '').replace(/^ssh$/, 'sshd'));
      const services = serviceRows(world, host);
      const stateOf = (row: string) => services.find(({ name }) => name === row)?.state;
      // Restart is disabled for a service that has stopped.
      const verbOf = (row: string) => (verb === 'restart' && stateOf(row) !== 'running' ? 'start' : verb);
      const hasButton = (row: string) =>
        stateOf(row) !== undefined && (verbOf(row) === 'restart' || !ESSENTIAL.includes(row));
      if (!rows.every(hasButton)) return undefined;
      const place = { host, resource: `node/${host}`, page: 'system' } as const;
      return rows.map((row) => ({ ...place, row, action: `service.${verbOf(row)}` }));
    },
  };
}

export const startService = serviceAction('start');
export const stopService = serviceAction('stop');
export const restartService = serviceAction('restart');
export const showServiceLog: Action = { id: 'service.log', label: 'log.serviceButton', needsRow: true };
