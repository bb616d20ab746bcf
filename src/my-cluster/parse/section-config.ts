/**
 * Parses configuration files made of `type: id` sections: storages, replication jobs, backup jobs, and HA resources,
 * groups and rules.
 */
import { readSectionValue } from '#simulator/pmxcfs/section-config.ts';
import { addBackupJob } from './backup-jobs.ts';
import { addJob, type Context, type Reader } from './context.ts';
import { addGroup, addResource, addRule } from './ha-config.ts';
import { reportValue } from './health.ts';
import type { Line } from './line.ts';
import { isAttached } from './lines.ts';
import type { Format } from './paste.ts';
import { isSet, KNOWN_KEY, listOf, type Section } from './section.ts';

export const STORAGE_TYPE =
  /^(?:dir|lvm|lvmthin|zfspool|zfs|btrfs|nfs|cifs|pbs|rbd|cephfs|glusterfs|iscsi|iscsidirect|drbd|sheepdog|esxi)$/;
const HEAD = /^([a-z][a-z\d_-]*): ?([\w.-]+)(?: #.*)?$/;
const PROPERTY = /^([a-z][\w-]*)(?: #.*| (.*?)(?: #.*)?)?$/;
/** The types of section that cannot be used without their properties. */
const NEEDS_PROPERTIES = /^(?:local|group|vzdump)$/;
const PROPERTIES_MAX = 20;

/**
 * Whether the storage is local even if marked `shared`. That flag only tells Proxmox VE to expect the same volumes on
 * every node.
 */
function isAlwaysLocal({ type, values }: Section): boolean {
  const isSystemFolder = /^\/var\/lib\/vz\/?$/.test(values.get('path') ?? '') && !values.has('is_mountpoint');
  return type === 'lvmthin' || isSystemFolder || (values.get('vgname') === 'pve' && !values.has('base'));
}

function addStorage({ paste }: Context, section: Section): Format {
  const { line, id, type, values } = section;
  paste.storages.set(id, {
    line,
    id,
    type,
    pool: values.has('fs-name') ? `${values.get('fs-name')}_data` : values.get('pool')?.split('/')[0],
    nodes: listOf(values.get('nodes')),
    isShared: isSet(section, 'shared') && !isAlwaysLocal(section),
    isDisabled: isSet(section, 'disable'),
    monitors: listOf(values.get('monhost')),
    server: values.get('server') ?? values.get('portal'),
    base: values.get('base')?.split(':')[0],
    path: values.get('path'),
    content: listOf(values.get('content')),
    holdsGuests:
      !isSet(section, 'disable') &&
      /images|rootdir/.test(values.get('content') ?? (type === 'zfspool' ? 'images' : '')),
  });
  return 'storage.cfg';
}

export function addSection(context: Context, section: Section): Format | undefined {
  const { line, type, id, values } = section;
  const [target, nodes] = [values.get('target'), listOf(values.get('nodes'))];
  if (type === 'local' && /^\d+-\d+$/.test(id) && target) {
    const [source, schedule] = [values.get('source'), values.get('schedule')];
    addJob(context, {
      line,
      id,
      target,
      source,
      schedule,
      isConfigured: true,
      isDisabled: isSet(section, 'disable'),
      isRemoved: values.has('remove_job'),
    });
    return 'replication.cfg';
  }
  if ((type === 'vm' || type === 'ct') && /^\d{3,9}$/.test(id)) return addResource(context, section, type);
  if (type === 'group' && nodes) return addGroup(context, section, nodes);
  if (type === 'vzdump' && values.size > 0) return addBackupJob(context, section);
  if (type === 'realm-sync') return 'jobs.cfg';
  if (type === 'node-affinity' || type === 'resource-affinity') return addRule(context, section);
  const isStorage = STORAGE_TYPE.test(type) ? /^[a-z]/i.test(id) : values.has('content');
  return isStorage ? addStorage(context, section) : undefined;
}

/** Whether the section that begins at line index `at` has kept the indentation of its properties. */
function hasIndentation({ lines }: Context, head: Line, at: number): boolean {
  const below = lines.slice(at + 1, at + PROPERTIES_MAX);
  const first = below.find(
    ({ text, indent, command }) => command !== undefined || HEAD.test(text) || indent > head.indent,
  );
  return KNOWN_KEY.test(first?.text.split(' ')[0] ?? '');
}

function propertyOf(line: Line, previous: Line, head: Line): readonly [string, string] | undefined {
  const [, key, value = ''] = (line.command === undefined && PROPERTY.exec(line.text)) || [];
  if (key === undefined) return undefined;
  const isBelow = (line.isAfterStray || isAttached(line, previous)) && line.indent > head.indent;
  const isSentence = /^[a-z]+(?: \w+){2,}[.!?]?$/.test(line.text);
  return (isBelow && !isSentence) || KNOWN_KEY.test(key) ? [key, value] : undefined;
}

/** Reads the properties below the head at line index `at`. `count` includes the head. */
function readProperties(context: Context, head: Line, at: number) {
  const values = new Map<string, string>();
  const isIndented = hasIndentation(context, head, at);
  let beforeStray: { values: Map<string, string>; count: number } | undefined;
  let count = 1;
  for (let line = context.lines[at + 1]; line; line = context.lines[at + ++count]) {
    if (line.text.startsWith('#') && line.command === undefined && line.indent > head.indent) continue;
    const property = propertyOf(line, context.lines[at + count - 1] ?? head, head);
    // Among indented properties, a line such as "nodes are new" is a remark.
    if (!property || (isIndented && line.indent <= head.indent)) break;
    if (line.isAfterStray) beforeStray = { values: new Map(values), count };
    // A repeated key shows that the stray line was the head of another section.
    if (beforeStray && values.has(property[0])) return beforeStray;
    values.set(...property);
  }
  return { values, count };
}

/** Whether a line such as "todo: check" would take the `content` of the storage above, and so pass for a plugin's. */
function interruptsStorage({ lines }: Context, type: string, at: number): boolean {
  const isInside = isAttached(lines[at], lines[at - 1]) || HEAD.test(lines[at - 1]?.text ?? '');
  if (STORAGE_TYPE.test(type) || !isInside) return false;
  const above = lines.slice(Math.max(at - PROPERTIES_MAX, 0), at);
  const last = above.findLast(({ text }) => HEAD.test(text) || text.startsWith('content '));
  return STORAGE_TYPE.test(HEAD.exec(last?.text ?? '')?.[1] ?? '');
}

export const readSectionConfig: Reader = (context, head, at) => {
  const [, type, id] = HEAD.exec(head.text) ?? [];
  if (type === undefined || id === undefined) return undefined;
  const { values, count } = readProperties(context, head, at);
  if (values.has('content') && interruptsStorage(context, type, at)) return undefined;
  // Like Proxmox VE, ignore invalid values, such as `shared yes`.
  const invalid = [...values].filter(([key, value]) => readSectionValue(key, value).error !== undefined);
  for (const [key] of invalid) values.delete(key);
  const format = addSection(context, { line: head.number, type, id, values });
  for (const [key, value] of format ? invalid : [])
    reportValue(context, { number: head.number, text: `${id}: ${key} ${value}` });
  return format || NEEDS_PROPERTIES.test(type) ? { format, count } : undefined;
};
