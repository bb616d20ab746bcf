/** Parses guest configurations from `qm config`, `pct config`, the files themselves, or `grep` over them. */

import { guestOption, optionProperties } from '#simulator/settings/guest-options.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import { parseBoolean, splitList } from '#simulator/settings/values.ts';
import {
  addFlaw,
  addGuest,
  addNote,
  type Context,
  markRead,
  parseSize,
  type Reader,
  wholeNumber,
} from './context.ts';
import { isDeviceLike, needsOf } from './guest-devices.ts';
import type { Line } from './line.ts';
import { ELLIPSIS } from './lines.ts';
import { mimicsSetting } from './messages.ts';
import type { GuestNeeds, PastedGuest } from './paste.ts';
import { STORAGE_TYPE } from './section-config.ts';
import { printsAllGuests, printsWholeConfigs } from './whole-configs.ts';

const PATH = /(?:nodes\/([\w.-]+)\/)?(qemu-server|lxc)\/(\d{3,9})\.conf/;
const GREP_PREFIX = /^(?:\S{0,120}\/)?\d{3,9}\.conf:/;
const SETTING =
  /^(?!(?:pool|local|vm|ct|group|vzdump|(?:node|resource)-affinity):)([a-z][\w.-]*)(?::|(?= ?=)(?<=^lxc\.\S+) ?=)(?: (.*)|(?<=\d:|rootfs:)(\S.*))?$/;
/** Matches the keys with which a configuration or an excerpt can begin, given that its keys are sorted. */
const FIRST_KEY =
  /^(?:acpi|affinity|agent|arch|args|audio0|balloon|bios|boot|bootdisk|cores|hostname|name): /;
const SETTINGS_MAX = 1000;

type Identity = Pick<PastedGuest, 'id' | 'type' | 'seenOn'>;
type Setting = readonly [key: string, value: string];

function identityIn(text: string, host: string | undefined): Identity | undefined {
  const [, node, folder, id] = (text.includes('.conf') && PATH.exec(text)) || [];
  if (id) return { id: Number(id), type: folder === 'lxc' ? 'ct' : 'vm', seenOn: node ?? host };
  const [, tool, number] = /\b(qm|pct) config (\d{3,9})\b/.exec(text) ?? [];
  return number ? { id: Number(number), type: tool === 'pct' ? 'ct' : 'vm', seenOn: host } : undefined;
}

/** Whether a disk that the other settings imply is missing, which suggests that the output was cut off. */
function lacksDisk(values: ReadonlyMap<string, string>, type: Identity['type']): boolean {
  if (type === 'ct') return !values.has('rootfs');
  const order = splitList(optionProperties('boot', values.get('boot')).order);
  return order.some((key) => /^(?:scsi|virtio|sata)\d/.test(key) && !values.has(key));
}

/** Merges the disks, files, devices and bridges of an excerpt into those already known, without removing any. */
function mergeNeeds(known: GuestNeeds, added: GuestNeeds): GuestNeeds {
  const join = <T extends { key: string }>(before: T[], after: T[]) =>
    [...before.filter(({ key }) => !after.some((each) => each.key === key)), ...after].slice(0, SETTINGS_MAX);
  return {
    disks: join(known.disks, added.disks),
    files: join(known.files, added.files),
    ties: join(known.ties, added.ties),
    vlans: [...known.vlans, ...added.vlans].slice(0, SETTINGS_MAX),
    unflushedDisks: [...new Set([...known.unflushedDisks, ...added.unflushedDisks])].slice(0, SETTINGS_MAX),
    machine: added.machine ?? known.machine,
    addresses: [...known.addresses, ...added.addresses].slice(0, SETTINGS_MAX),
    bridges: [...new Set([...known.bridges, ...added.bridges])].slice(0, SETTINGS_MAX),
  };
}

/** Records a guest from its settings. `isWhole` says that none of them were filtered out or cut off. */
export function addGuestConfig(
  context: Context,
  identity: Identity & { readonly line: number },
  settings: readonly Setting[],
  isWhole: boolean,
): void {
  const values = new Map(settings);
  const { needs, unclear } = needsOf(settings);
  // Report only the setting's key, because the value of `args` can hold a password.
  for (const text of unclear)
    addFlaw(context, { kind: 'unclear', guest: identity.id, line: identity.line, text });
  const isConfigWhole = isWhole && !lacksDisk(values, identity.type);
  const known = context.paste.guests.get(identity.id)?.needs;
  const bytes = parseSize(needs.disks[0]?.size);
  // An excerpt says nothing about the keys that it leaves out.
  const absent = isConfigWhole ? false : undefined;
  const memoryMib = wholeNumber(optionProperties('memory', values.get('memory')?.split(' ')[0]).current);
  if (values.has('memory') && !memoryMib)
    addFlaw(context, { kind: 'unclear', guest: identity.id, line: identity.line, text: 'memory' });
  const cards = settings.filter(([key]) => guestOption(key)?.device === 'net');
  const [cores, sockets] = [wholeNumber(values.get('cores')), wholeNumber(values.get('sockets'))];
  addGuest(context, {
    ...identity,
    cpus: (cores ?? sockets) && (cores ?? 1) * (sockets ?? 1),
    isDisconnected:
      (isConfigWhole &&
        cards.length > 0 &&
        cards.every(([, card]) => parseBoolean(readProperties(card).link_down))) ||
      absent,
    name: values.get('name') ?? values.get('hostname'),
    memoryMib,
    diskGib: bytes && Math.ceil(bytes / 2 ** 30),
    startsOnBoot: parseBoolean(values.get('onboot')) ?? absent,
    isTemplate: parseBoolean(values.get('template')) || absent,
    lock: values.get('lock'),
    needs: known && !isConfigWhole ? mergeNeeds(known, needs) : needs,
    isConfigWhole: isConfigWhole || undefined,
  });
}

/**
 * Applies the pending changes to the current settings, because they take effect when the guest starts on another
 * node.
 */
function withPending(current: readonly Setting[], pending: readonly Setting[]): Setting[] {
  const changes = new Map(pending);
  const deleted = new Set(splitList(changes.get('delete')?.replaceAll('!', '')));
  return [...current.filter(([key]) => !changes.has(key) && !deleted.has(key)), ...pending];
}

/** Whether a line that is not a setting still belongs to the configuration. */
function isInside(text: string, next: Line | undefined): boolean {
  if (isDeviceLike(text)) return true;
  const key =
    next && next.command === undefined && !FIRST_KEY.test(next.text)
      ? SETTING.exec(next.text)?.[1]
      : undefined;
  return key !== undefined && !STORAGE_TYPE.test(key);
}

/**
 * Reads one configuration's settings, starting at line index `at`. Pending changes are applied, and snapshots are
 * skipped.
 */
function readSettings({ lines }: Context, at: number, prefix: string, isNamed: boolean) {
  const [current, pending]: [Setting[], Setting[]] = [[], []];
  let section: Setting[] | undefined = current;
  let unclear: Line | undefined;
  let [count, isCut, hasCores] = [0, false, false];
  for (let line = lines[at]; line?.text.startsWith(prefix); line = lines[at + ++count]) {
    if (prefix === '' && (line.command !== undefined || mimicsSetting(line.text))) break;
    const text = line.text.slice(prefix.length).trim();
    const [, key, spaced, attached] = SETTING.exec(text) ?? [];
    if (STORAGE_TYPE.test(key ?? '')) break;
    if (/^\[[\w:-]+\]$/.test(text))
      section = /^\[(?:PENDING|pve:pending)\]$/i.test(text) ? pending : undefined;
    else if (ELLIPSIS.test(text)) isCut ||= section !== undefined;
    else if (key !== undefined) {
      if (key === 'cores' && section === current && hasCores) break;
      // Keys are sorted, so the stray line stood between two configurations.
      if (prefix === '' && line.isAfterStray && FIRST_KEY.test(text) && key <= (section?.at(-1)?.[0] ?? ''))
        break;
      hasCores ||= key === 'cores';
      if (section && section.length < SETTINGS_MAX) section.push([key, spaced ?? attached ?? '']);
      else isCut ||= section !== undefined;
    } else if (text !== '' && !text.startsWith('#')) {
      if (prefix === '' && !(isNamed && isInside(text, lines[at + count + 1]))) break;
      if (section) unclear ??= line;
    }
  }
  isCut ||= [lines[at - 1], lines[at + count]].some((line) => ELLIPSIS.test(line?.text ?? ''));
  return { settings: withPending(current, pending), count, isCut, unclear };
}

/** Without a command or path, identifies the guest by the file name or the volume names. */
function identityOfVolumes(
  settings: readonly Setting[],
  prefix: string,
  seenOn: string | undefined,
): Identity | undefined {
  const id =
    /^(?:\.\/)?(\d+)\.conf:/.exec(prefix)?.[1] ??
    /\b(?:vm|subvol)-(\d{3,9})-disk/.exec(settings.join(' '))?.[1];
  return id
    ? { id: Number(id), type: settings.some(([key]) => key === 'rootfs') ? 'ct' : 'vm', seenOn }
    : undefined;
}

function namedIdentity({ lines, command, host }: Context, prefix: string, at: number): Identity | undefined {
  if (prefix !== '') return identityIn(prefix, host);
  return lines[at - 1]?.command === undefined ? undefined : identityIn(command, host);
}

export const readGuestConfig: Reader = (context, { text, number: line }: Line, at) => {
  const prefix = GREP_PREFIX.exec(text)?.[0] ?? '';
  const named = namedIdentity(context, prefix, at);
  if (!named && prefix === '' && !FIRST_KEY.test(text)) return undefined;
  const { settings, count, isCut, unclear } = readSettings(context, at, prefix, named !== undefined);
  if (count === 0) return undefined;
  const identity = named ?? identityOfVolumes(settings, prefix, context.host);
  if (!identity || settings.length === 0) {
    if (settings.some(([key]) => key === 'memory')) addNote(context.paste, { code: 'noGuestId', line });
    return { count };
  }
  if (unclear) {
    const [word] = unclear.text.slice(prefix.length).split(' ');
    addFlaw(context, { kind: 'unclear', guest: identity.id, line: unclear.number, text: word });
  }
  // `cat` does not show where one file ends and the next begins.
  const isJoined = prefix === '' && context.command.split('.conf').length > 2;
  // The rest of an interrupted file adds to its first part.
  const isRest = prefix !== '' && context.guestFile === prefix;
  context.guestFile = prefix;
  const isWhole =
    named !== undefined && !isCut && !isJoined && !isRest && printsWholeConfigs(context.command);
  if (prefix !== '' && printsAllGuests(context.command)) {
    markRead(context, 'guests', '*');
    if (isCut) addFlaw(context, { kind: 'cutOff', topic: 'guests', host: '*', line });
  }
  addGuestConfig(context, { line, ...identity }, settings, isWhole);
  return { format: identity.type === 'ct' ? 'pct config' : 'qm config', count };
};
