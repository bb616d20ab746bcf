/** `pve-firewall`: controls the firewall service and shows its status and local network. */
import { readText } from '#simulator/ha/live/files.ts';
import { isUnitActive } from '#simulator/os/units.ts';
import { hostAddress } from '#simulator/pmxcfs/host-address.ts';
import { configuredNodes } from '../api/cluster-config.ts';
import { networkRows } from '../api/node-settings.ts';
import type { CommandDeclaration } from '../pve-cli/declaration.ts';
import { toolProgram } from '../pve-cli/tool.ts';
import { unsimulatedCommand } from '../pve-cli/unsimulated.ts';
import { syncProgram } from '../sync-program.ts';
import type { Process } from '../types.ts';
import { daemonCommands } from './daemons.ts';

/** Whether cluster.fw has `enable: 1` in its `[OPTIONS]` section. */
function isEnabled({ ctx, host }: Process): boolean {
  const text = readText(ctx.world, host, 'firewall/cluster.fw') ?? '';
  const options = /^\[OPTIONS\]\n([^[]*)/im.exec(text)?.[1] ?? '';
  return /^enable:\s*1\b/m.test(options);
}

function status(process: Process): number {
  const isRunning = isUnitActive(process.ctx.world, process.host, 'pve-firewall');
  process.out(
    `Status: ${isEnabled(process) ? 'enabled' : 'disabled'}/${isRunning ? 'running' : 'stopped'}\n`,
  );
  return 0;
}

/** Returns the network of an address in CIDR notation: `192.0.2.11/24` → `192.0.2.0/24`. */
function networkOf(cidr: string): string {
  const [address = '', length = '32'] = cidr.split('/');
  const bits = address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
  const size = 2 ** (32 - Number(length));
  const start = Math.floor(bits / size) * size;
  return `${[24, 16, 8, 0].map((shift) => Math.floor(start / 2 ** shift) % 256).join('.')}/${length}`;
}

function localnet({ ctx, host, out }: Process): number {
  const address = hostAddress(ctx.world, host) ?? '127.0.0.1';
  const own = networkRows(ctx.world, host).find((row) => row.address === address);
  const network = own === undefined ? '127.0.0.0/8' : networkOf(String(own.cidr));
  out(`local hostname: ${host}\nlocal IP address: ${address}\n`);
  out(`network auto detect: ${network}\nusing detected local_network: ${network}\n`);
  const others = configuredNodes(ctx.world, host).filter(({ name }) => name !== host);
  const lines = others.flatMap(({ name, addresses }) =>
    Object.entries(addresses).map(([link, peer]) => ` - ${name}: ${peer} (link: ${link})\n`),
  );
  if (lines.length > 0) out(`\naccepting corosync traffic from/to:\n${lines.join('')}`);
  return 0;
}

function queryCommand(
  word: string,
  description: string,
  run: (process: Process) => number,
): CommandDeclaration {
  return {
    words: [word],
    implementedBy: 'PVE::Service::pve_firewall',
    arguments: [],
    options: [],
    description,
    run: (process) => syncProgram(() => run(process)),
  };
}

export const pveFirewall = toolProgram(
  {
    name: 'pve-firewall',
    commands: [
      ...daemonCommands('pve-firewall'),
      queryCommand(
        'status',
        'Show whether the firewall is enabled and whether its service is running.',
        status,
      ),
      queryCommand('localnet', 'Show the network that the firewall treats as local.', localnet),
      unsimulatedCommand('pve-firewall', 'PVE::Service::pve_firewall', 'compile'),
      unsimulatedCommand('pve-firewall', 'PVE::Service::pve_firewall', 'simulate [OPTIONS]'),
    ],
  },
  {
    availability: { role: 'pve' },
    summary: { de: 'Firewall der Nodes und Gäste', en: 'firewall of nodes and guests' },
    manual: `NAME
       pve-firewall - manage the firewall for nodes and guests

SYNOPSIS
       pve-firewall status | localnet
       pve-firewall start | stop | restart

DESCRIPTION
       The firewall service runs by default, but it filters nothing until you set enable: 1 in the
       [OPTIONS] section of /etc/pve/firewall/cluster.fw. Firewall rules are not simulated yet.`,
  },
);
