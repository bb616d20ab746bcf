/** Fields and helpers shared by the dialogs for HA resources, rules and groups. */
import type { GuestResourceRow } from '#shell/api/resources.ts';
import type { ShellWorld } from '#shell/types.ts';
import { findGuest } from '#simulator/guests/config.ts';
import { isOn, splitList } from '#simulator/settings/values.ts';
import type { Context } from '../../action.ts';
import type { Field, Values } from '../../form.ts';

const PRIORITY_MAX = 1000;

export function sidOf({ type, vmid }: { readonly type: string; readonly vmid: number | string }): string {
  return `${type === 'lxc' ? 'ct' : 'vm'}:${vmid}`;
}

/** Converts an `ha-manager` argument to a service id such as `vm:100`. The command also accepts a bare VMID. */
export function typedSid(world: ShellWorld, host: string, typed: string): string {
  return typed.includes(':') ? typed : sidOf(findGuest(world, host, typed) ?? { type: 'qemu', vmid: typed });
}

export function guestsOf({ resources }: Context): GuestResourceRow[] {
  return resources.filter((row) => 'vmid' in row);
}

export function guestLabel({ vmid, name }: GuestResourceRow): string {
  return name === undefined ? String(vmid) : `${vmid} (${name})`;
}

export function switchValue(value: string | undefined): string {
  return isOn(value) ? '1' : '0';
}

/**
 * Converts a switch that is off by default to an option value: `1` if set, and otherwise empty, which omits the
 * option.
 */
export function switchOption(value: string | undefined): string {
  return isOn(value) ? '1' : '';
}

export function commentField({ text }: Context, comment = ''): Field {
  return { kind: 'text', name: 'comment', label: text('comment'), initial: comment, column: 'wide' };
}

function percent(share: number): string {
  return Number.isFinite(share) ? `${(100 * share).toFixed(1)} %` : '';
}

/** Builds the table of nodes, each with a tick box and a priority. */
export function nodesField({ text, resources }: Context, nodes = ''): Field {
  const priorityProblem = (priority: string) => {
    if (!/^-?\d+$/.test(priority)) return text('invalidNumber', { value: priority });
    if (priority.startsWith('-')) return text('belowMinimum', { minimum: 0 });
    return Number(priority) > PRIORITY_MAX ? text('aboveMaximum', { maximum: PRIORITY_MAX }) : undefined;
  };
  return {
    kind: 'grid',
    name: 'nodes',
    label: text('nodes'),
    initial: nodes,
    isRequired: true,
    column: 'wide',
    columns: [text('node'), text('memoryUsagePercent'), text('cpuUsage')],
    numberColumn: text('priority'),
    options: resources
      .filter((row) => row.type === 'node')
      .map(({ node, mem = Number.NaN, maxmem = 1, cpu = Number.NaN }) => ({
        value: node,
        label: node,
        cells: [node, percent(mem / maxmem), percent(cpu)],
      })),
    validate: (value) =>
      splitList(value)
        .map((item) => priorityProblem(item.split(':')[1] ?? '0'))
        .find((problem) => problem !== undefined),
  };
}

/** Sets the switches that `--delete` has emptied to `0`. */
export function withSwitchesOff(options: Values, switches: readonly string[]): Values {
  return Object.fromEntries(
    Object.entries(options).map(([name, value]) => [name, switches.includes(name) ? value || '0' : value]),
  );
}
