/** The guest agent's responses to `qm guest cmd`. */
import { guestMemoryBytes } from '#simulator/guests/config.ts';
import { guestCards } from '#simulator/guests/guest-addresses.ts';
import { shutDownGuest } from '#simulator/guests/lifecycle.ts';
import { kernelReleaseOf } from '#simulator/os/release.ts';
import { readFile } from '../../files.ts';
import { prettyJson } from '../../pve-cli/perl-json.ts';
import type { Process } from '../../types.ts';
import { type FileSystemRow, fileSystemRows } from '../core/df-rows.ts';
import { linkLocalAddress } from '../network/ip-text.ts';
import type { AgentLink } from './agent-link.ts';

type Answer = (process: Process, link: AgentLink) => string;

const MEMORY_BLOCK_BYTES = 2 ** 27;
const NANOSECONDS = 1_000_000n;

function processInGuest(process: Process, { view }: AgentLink): Process {
  return { ...process, container: view };
}

function osInfo(process: Process, link: AgentLink): string {
  const file = readFile(processInGuest(process, link), '/etc/os-release');
  const lines = (file.ok ? file.value : '').matchAll(/^(\w+)="?([^"\n]*)"?$/gm);
  const values = Object.fromEntries([...lines].map(([, name, value]) => [name, value]));
  const kernel = kernelReleaseOf(undefined);
  return prettyJson({
    id: values.ID,
    'kernel-release': kernel.release,
    'kernel-version': kernel.version,
    machine: 'x86_64',
    name: values.NAME,
    'pretty-name': values.PRETTY_NAME,
    version: values.VERSION,
    'version-id': values.VERSION_ID,
  });
}

function address(text: string, type: 'ipv4' | 'ipv6', prefix: number) {
  return { 'ip-address': text, 'ip-address-type': type, prefix };
}

function interfaces({ ctx, host }: Process, { guest }: AgentLink): string {
  const loopback = {
    'hardware-address': '00:00:00:00:00:00',
    'ip-addresses': [address('127.0.0.1', 'ipv4', 8), address('::1', 'ipv6', 128)],
    name: 'lo',
  };
  const cards = guestCards(ctx.world, host, guest).map(({ name, mac, address: own, prefixLength }) => ({
    'hardware-address': mac,
    'ip-addresses': [
      ...(own === undefined ? [] : [address(own, 'ipv4', prefixLength)]),
      address(linkLocalAddress(mac), 'ipv6', 64),
    ],
    name,
  }));
  return prettyJson([loopback, ...cards]);
}

function rootOf(process: Process, link: AgentLink): FileSystemRow | undefined {
  return fileSystemRows(processInGuest(process, link))[0];
}

function fileSystems(process: Process, link: AgentLink): string {
  const root = rootOf(process, link);
  if (!root) return prettyJson([]);
  const { source, type, usedBytes, freeBytes } = root;
  const name = source.replace('/dev/', '');
  const total = { 'total-bytes': usedBytes + freeBytes, 'used-bytes': usedBytes };
  return prettyJson([{ disk: [{ dev: source }], mountpoint: '/', name, type, ...total }]);
}

function processors(_: Process, { config }: AgentLink): string {
  const count = Number(config.cores ?? 1) * Number(config.sockets ?? 1);
  const all = Array.from({ length: count }, (_item, number) => ({
    'can-offline': number > 0,
    'logical-id': number,
    online: true,
  }));
  return prettyJson(all);
}

function memoryBlocks(_: Process, { config }: AgentLink): string {
  const length = Math.ceil(guestMemoryBytes(config) / MEMORY_BLOCK_BYTES);
  return prettyJson(
    Array.from({ length }, (_item, number) => ({ 'can-offline': true, online: true, 'phys-index': number })),
  );
}

function trim(process: Process, link: AgentLink): string {
  const trimmed = rootOf(process, link)?.freeBytes ?? 0;
  return prettyJson({ paths: [{ minimum: 0, path: '/', trimmed }] });
}

/** Maps each agent command to a function that returns its output. Commands without a result print nothing. */
export const ANSWERS: Readonly<Record<string, Answer>> = {
  'fsfreeze-status': () => 'thawed\n',
  'fsfreeze-thaw': () => '0\n',
  fstrim: trim,
  'get-fsinfo': fileSystems,
  'get-host-name': (_, { view }) => prettyJson({ 'host-name': view.hostname }),
  'get-memory-block-info': () => prettyJson({ size: MEMORY_BLOCK_BYTES }),
  'get-memory-blocks': memoryBlocks,
  'get-osinfo': osInfo,
  'get-time': ({ ctx: { world, nowMs } }) =>
    `${BigInt(Math.floor(world.kernel.startEpochMs + nowMs)) * NANOSECONDS}\n`,
  'get-timezone': () => prettyJson({ offset: 0, zone: 'UTC' }),
  'get-users': () => prettyJson([]),
  'get-vcpus': processors,
  'network-get-interfaces': interfaces,
  ping: () => '',
  shutdown({ ctx, host }, { guest }) {
    shutDownGuest(ctx, host, guest.vmid);
    return '';
  },
};
