/**
 * Reports settings that would have a visible effect on a real node but have none in the simulator. It inspects the
 * resulting state, so it does not matter which command or editor wrote them.
 */

import type { World } from '#simulator/cluster.ts';
import { GUEST_PARSERS } from '#simulator/guests/config.ts';
import { readText } from '#simulator/ha/live/files.ts';
import { memoize } from '#simulator/kernel/memoize.ts';
import { runningPmxcfs } from '#simulator/pmxcfs/cluster-status.ts';
import { datacenterConfig } from '#simulator/pmxcfs/datacenter.ts';
import { type GuestType, guestOption } from '#simulator/settings/guest-options.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import { parameterNames } from '#simulator/zfs/parameters.ts';
import { expandNames, ignoredNote } from '../not-simulated.ts';
import { ignoredDamage } from './ignored-damage.ts';
import { ignoredProperties } from './ignored-properties.ts';
import type { Shell } from './shell.ts';

/** The simulated node's Xeon lacks features of these CPU models, which would affect the start of a real VM. */
const IGNORED_CPUS =
  /^(?:cputype=)?(?:EPYC|Opteron|athlon|phenom|custom-|Knights|Cooperlake|\w+(?:Rapids|Forest))/;
/** Matches the normalised properties of disks and network cards that the simulator ignores. */
const IGNORED_PROPERTIES =
  /^(?:(?:link_down|ro|shared|snapshot)=1|(?:idmap|rate|tag|trunks|[rw]error|(?:m?bps|iops)\w*)=)/;

/** Patterns for the ignored settings in cluster-wide files, keyed by the file's path below `/etc/pve`. */
const CLUSTER_FILES = new Map([
  [
    'datacenter.cfg',
    /^(?:(?:consent-text|http_proxy|notify|registered-tags|tag-style|user-tag-access):.*|fencing: *(?:hardware|both))/gm,
  ],
  [
    'storage.cfg',
    /^[ \t]+(?:content-dirs|format (?!raw|subvol)|max-protected-backups|preallocation|snapshot-as-volume-chain).*/gm,
  ],
  ['jobs.cfg', /^vzdump:.*/gm],
  ['firewall/cluster.fw', /^enable: *1/gm],
]);

/** Files on the node's own disk that the simulator never reads. */
const LOCAL_FILES = expandNames(
  `/etc/{crontab,modules,smartd.conf,sysctl.conf,vzdump.conf,kernel/cmdline}
  /etc/{apt/sources.list,environment,hosts.allow,hosts.deny,nsswitch.conf,rc.local,zfs/vdev_id.conf}
  /etc/default/{corosync,grub,pve-ha-manager,pveproxy,zfs} /etc/systemd/{journald,system}.conf
  /var/lib/pve-cluster/config.db`,
);

function ignoredIn(type: GuestType, key: string, value: string): string[] {
  const option = guestOption(key, type);
  const isIgnored =
    key === 'cpu' ? IGNORED_CPUS.test(value) : option?.isIgnored && value !== (option.default ?? '0');
  if (isIgnored) return [`${key}: ${value}`];
  const properties = option?.device ? Object.entries(readProperties(value, option.format)) : [];
  return properties.map((pair) => pair.join('=')).filter((text) => IGNORED_PROPERTIES.test(text));
}

function ignoredSettingsOf(type: GuestType): (text: string) => readonly string[] {
  return memoize((text) => {
    const { config, pending } = GUEST_PARSERS[type](text).file;
    const settings = Object.entries({ ...config, ...pending });
    return [
      ...settings.flatMap(([key, value]) => ignoredIn(type, key, value)),
      ...(text.match(/^lxc\..*/gm) ?? []),
    ];
  }, 1024);
}

const vmSettings = ignoredSettingsOf('qemu');
const containerSettings = ignoredSettingsOf('lxc');

const NOTES_PER_FILE = 50;
const PARSED_FILES = expandNames('{datacenter,replication,storage}.cfg ha/{groups,resources,rules}.cfg');
/** A line without a key. */
const INVALID_LINE = /^(?![\s#[]|[\w.-]+:).+/m;
const invalidLine = memoize((text): readonly string[] => INVALID_LINE.exec(text) ?? [], 1024);

function haWorkers(world: World, host: string): string[] {
  const isLimited = datacenterConfig(world, host).max_workers && readText(world, host, 'ha/resources.cfg');
  return isLimited ? ["datacenter.cfg: 'max_workers' for HA"] : [];
}

function clusterSettings(world: World, host: string): string[] {
  const entries = runningPmxcfs(world, host)?.pmxcfs.database.entries ?? {};
  return Object.keys(entries)
    .filter((path) => path.endsWith('.conf') || CLUSTER_FILES.has(path) || PARSED_FILES.includes(path))
    .flatMap((path) => {
      const content = entries[path]?.content ?? '';
      const guestFile = /\/(\d+\.conf)$/.exec(path)?.[1];
      const pattern = CLUSTER_FILES.get(path);
      const guestSettings = path.includes('/lxc/') ? containerSettings : vmSettings;
      const found = guestFile ? guestSettings(content) : pattern && content.match(pattern);
      const invalid = PARSED_FILES.includes(path) ? invalidLine(content) : [];
      return [
        ...(found ?? []).slice(0, NOTES_PER_FILE).map((setting) => `'${setting.trim()}'`),
        ...invalid.map((line) => `parse error at '${line.slice(0, 60)}'`),
      ].map((what) => `${guestFile ?? path}: ${what}`);
    });
}

/**
 * Reports a suspended root pool. A real node freezes without its root file system, but a simulated one keeps running.
 */
function lostRoot(world: World, host: string): string[] {
  const isSuspended = world.zfs[host]?.pools[world.os[host]?.zfsRoot?.poolGuid ?? '']?.isSuspended;
  return isSuspended ? [`${host}: I/O hang on /`] : [];
}

function localSettings(world: World, host: string): string[] {
  const files = world.os[host]?.files ?? {};
  const options = files['/etc/modprobe.d/zfs.conf']?.content.replace(/#.*/g, '').match(/\b\w+(?==)/g) ?? [];
  const known = parameterNames(world, host);
  return [
    ...LOCAL_FILES.filter((path) => files[path]),
    ...options.filter((name) => !known.includes(name)).map((name) => `zfs.conf: '${name}'`),
  ];
}

/** Prints a note for each ignored setting, once per run. Called at the end of a command line. */
export function noteIgnoredSettings({ runtime, session, streams }: Shell): void {
  const { world } = runtime.ctx;
  const settings = [clusterSettings, haWorkers, ignoredProperties, localSettings, lostRoot].flatMap((find) =>
    find(world, session.host),
  );
  for (const setting of [...settings, ...ignoredDamage(runtime.ctx, session.host)]) {
    if (world.shell.notedSettings?.includes(setting)) continue;
    world.shell.notedSettings = [...(world.shell.notedSettings ?? []), setting];
    streams.stderr.write(ignoredNote(session.readerLang, setting));
  }
}
