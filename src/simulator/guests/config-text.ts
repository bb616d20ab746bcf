/**
 * Parses and formats a guest's configuration file: its settings, its pending changes, then one section per snapshot
 * (`PVE::AbstractConfig`, `write_vm_config`).
 */
import { decodeText, encodeText } from '../os/files/encoded-text.ts';
import { formatError, valueError } from '../settings/check.ts';
import { type GuestType, guestOption, optionProperties } from '../settings/guest-options.ts';
import { formatProperties, readProperties } from '../settings/property-string.ts';
import { isOn, normaliseBoolean } from '../settings/values.ts';

/** A guest's settings, by key. `lxc` holds all of a container's `lxc.*` lines, whose keys may repeat. */
export type GuestConfig = Readonly<Record<string, string>>;

export interface GuestConfigFile {
  readonly config: GuestConfig;
  /** The settings at the time of each snapshot, by snapshot name. */
  readonly snapshots: Readonly<Record<string, GuestConfig>>;
  /** Changes that take effect at the next start. `delete` lists the settings to remove. */
  readonly pending?: GuestConfig;
  /** The cloud-init values that a running VM was given, where they differ from the current settings. */
  readonly cloudInit?: GuestConfig;
}

/** Returns a copy with the lock set, or removed if `lock` is undefined. */
export function withLock(text: GuestConfigFile, lock: string | undefined): GuestConfigFile {
  const { lock: _, ...config } = text.config;
  return { ...text, config: lock === undefined ? config : { ...config, lock } };
}

/** Whether the QEMU guest agent is enabled. */
export function hasAgent({ agent }: GuestConfig): boolean {
  return isOn(optionProperties('agent', agent).enabled);
}

/** The title of the pending section, by guest type. */
const PENDING_TITLES = { qemu: 'PENDING', lxc: 'pve:pending', openvz: 'pve:pending' } as const;

const CLOUD_INIT_TITLE = '[special:cloudinit]';

/** Reads a value as `check_type` does, which checks types and formats but neither ranges nor choices. */
function readValue(type: GuestType, key: string, text: string): { value: string; error?: string } {
  const option = guestOption(key, type);
  if (!option) return { value: text, error: `unknown setting '${key}'` };
  const value = option.type === 'boolean' ? normaliseBoolean(text) : text;
  const error = valueError({ type: option.type }, value) ?? formatError(option, value);
  if (error !== undefined || type !== 'qemu' || option.device !== 'disk') return { value, error };
  const { file = '', ...properties } = readProperties(value, option.format);
  return { value: formatProperties(properties, file) };
}

/**
 * Parses one section. Lines that begin with `#` are the guest's notes. An invalid setting adds to `warnings`: a VM then
 * loses it, while a container keeps it. Without `type`, nothing is checked.
 */
function readLines(text: string, type?: GuestType, warnings: string[] = []): GuestConfig {
  const pairs = text.split('\n').flatMap((line) => {
    const [, key, written = ''] = /^([a-z][a-z_0-9-]*):\s*(.*)$/.exec(line.trimEnd()) ?? [];
    if (key === undefined) {
      if (!/^(?:[#[]|lxc\.|\s*$)/.test(line)) warnings.push(`unable to parse config: ${line}`);
      return [];
    }
    if (type === undefined || key === 'delete') return [[key, written]];
    const { value, error } = readValue(type, key, written);
    if (error !== undefined) warnings.push(`unable to parse value of '${key}' - ${error}`);
    return error !== undefined && type === 'qemu' ? [] : [[key, value]];
  });
  const raw = type === 'lxc' && text.match(/^lxc\..*[:=].*/gm);
  if (raw) pairs.push(['lxc', raw.map((line) => `${line.trimEnd().replace(/\s*[:=]\s*/, ': ')}\n`).join('')]);
  const notes = text.match(/^#.*$/gm)?.map((line) => `${decodeText(line.slice(1))}\n`);
  return { ...Object.fromEntries(pairs), ...(notes ? { description: notes.join('') } : {}) };
}

/** Parses a whole configuration file. Valid booleans come out as `1` or `0`. */
export function parseGuestConfigFile(
  type: GuestType,
  text: string,
): { readonly file: GuestConfigFile; readonly warnings: readonly string[] } {
  const warnings: string[] = [];
  const [head = '', ...all] = text.split(/^(?=\[)/m);
  const config = readLines(head, type, warnings);
  const isPending = (section: string) => /^\[(?:PENDING|pve:pending)\]/i.test(section);
  const isCloudInit = (section: string) => section.startsWith(CLOUD_INIT_TITLE);
  const pendingSection = all.find(isPending);
  const cloudInitSection = all.find(isCloudInit);
  const sections = all.filter((section) => !isPending(section));
  const snapshots = sections.flatMap((section) => {
    const [, name] = /^\[([\w-]+)\]/.exec(section) ?? [];
    return name === undefined ? [] : [[name, readLines(section, type, warnings)]];
  });
  const file = {
    config,
    snapshots: Object.fromEntries(snapshots),
    ...(pendingSection === undefined ? {} : { pending: readLines(pendingSection, type, warnings) }),
    ...(cloudInitSection === undefined ? {} : { cloudInit: readLines(cloudInitSection) }),
  };
  return { file, warnings };
}

function formatLines({ description, lxc = '', ...config }: GuestConfig): string {
  const notes = (description ?? '').replace(/\n$/, '').split('\n');
  const lines = Object.entries(config)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}: ${value}\n`);
  return [...(description ? notes.map((note) => `#${encodeText(note)}\n`) : []), ...lines, lxc].join('');
}

/** Formats a whole configuration file, with keys and snapshots sorted by name. */
export function formatGuestConfigFile(
  type: GuestType,
  { config, snapshots, pending, cloudInit = {} }: GuestConfigFile,
): string {
  const section = (title: string, of: GuestConfig) => `\n[${title}]\n${formatLines(of)}`;
  const hasPending = pending !== undefined && Object.keys(pending).length > 0;
  const pendingSection = hasPending ? section(PENDING_TITLES[type], pending) : '';
  const cloudInitSection =
    Object.keys(cloudInit).length > 0 ? `\n${CLOUD_INIT_TITLE}\n${formatLines(cloudInit)}` : '';
  const sections = Object.keys(snapshots)
    .sort()
    .map((name) => section(name, snapshots[name] ?? {}));
  return formatLines(config) + pendingSection + cloudInitSection + sections.join('');
}
