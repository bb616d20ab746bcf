/** A node's System menu: services, network, hosts and time. */
import type { Context } from '#course/web-interface/action.ts';
import { applyNetwork, editInterface } from '#course/web-interface/actions/node/network.ts';
import {
  restartService,
  showServiceLog,
  startService,
  stopService,
} from '#course/web-interface/actions/node/services.ts';
import { networkRows, serviceRows } from '#shell/api/node-settings.ts';
import { clockText, dateText, timezoneOf, wallTime } from '#simulator/os/wall-clock.ts';
import { factsTable, type Part } from '../../panel.ts';

export function serviceParts({ world, text, node }: Context): Part[] {
  const rows = serviceRows(world, node).map((service) => ({
    id: String(service.name),
    cells: ['name', 'state', 'unit-state', 'desc'].map((column) => String(service[column])),
  }));
  return [
    {
      kind: 'table',
      title: text('page.system'),
      hidesTitle: true,
      head: [text('name'), text('status'), text('unit'), text('description')],
      minor: [2, 3],
      tools: [startService, stopService, restartService, showServiceLog],
      open: showServiceLog,
      rows: rows.sort((a, b) => (a.id < b.id ? -1 : 1)),
    },
  ];
}

export function networkParts({ world, text, node }: Context): Part[] {
  const types: Readonly<Record<string, string>> = {
    eth: text('networkDevice'),
    bridge: 'Linux Bridge',
    bond: 'Linux Bond',
    vlan: 'Linux VLAN',
  };
  const missing = (label: 'create' | 'revert' | 'remove') => ({ label: text(label) });
  const rows = networkRows(world, node).map((row) => ({
    id: String(row.iface),
    cells: [
      String(row.iface),
      types[String(row.type)] ?? text('mark.unknown'),
      text(row.active ? 'yes' : 'no'),
      text(row.autostart ? 'yes' : 'no'),
      ...[row.bridge_ports ?? row.bond_slaves, row.cidr, row.gateway].map((value) => String(value ?? '')),
    ],
  }));
  return [
    {
      kind: 'table',
      title: text('page.network'),
      hidesTitle: true,
      head: [text('name'), text('type'), text('active'), 'Autostart', 'Ports/Slaves', 'CIDR', 'Gateway'],
      minor: [1, 3, 6],
      tools: [missing('create'), missing('revert'), editInterface, missing('remove'), applyNetwork],
      rows: rows.sort((a, b) => (a.id < b.id ? -1 : 1)),
    },
  ];
}

export function hostsParts({ world, text, node }: Context): Part[] {
  const hosts = world.os[node]?.files['/etc/hosts']?.content ?? '';
  return [{ kind: 'log', title: text('page.hosts'), lines: hosts.trimEnd().split('\n') }];
}

export function timeParts({ world, text, node }: Context): Part[] {
  const now = wallTime(world, node, world.kernel.nowMs);
  const facts = factsTable(text('page.time'), [
    [text('timeZone'), timezoneOf(world, node)],
    [text('serverTime'), `${dateText(now)} ${clockText(now)}`],
  ]);
  return [{ ...facts, hidesTitle: true, tools: [{ label: text('edit') }] }];
}
