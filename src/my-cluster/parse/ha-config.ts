/** Parses HA resources, groups and rules, and the scheduler setting in `datacenter.cfg`. */

import { readProperties } from '#simulator/settings/property-string.ts';
import { LIMITS } from '../limits.ts';
import { addFlaw, addGuest, type Context, type Reader } from './context.ts';
import { haStateOf } from './ha-states.ts';
import type { Format } from './paste.ts';
import { isSet, listOf, type Section } from './section.ts';

const RULE_KEY = /^(?:resources|nodes|affinity|strict|disable|comment|order|digest|rule|type)$/;

export function addResource(
  context: Context,
  { line, id: name, values }: Section,
  type: 'vm' | 'ct',
): Format {
  const id = Number(name);
  const haRequest = values.get('state') ?? 'started';
  if (haStateOf(haRequest) === 'unknown')
    addFlaw(context, { kind: 'unclear', topic: 'haResources', guest: id, line, text: `state ${haRequest}` });
  // The actual state from `ha-manager status` takes precedence over the requested one.
  const haState = context.paste.guests.get(id)?.haState ?? haRequest;
  const isNeverRelocated = values.get('max_relocate') === '0';
  addGuest(context, { line, id, type, haState, haRequest, haGroup: values.get('group'), isNeverRelocated });
  return 'resources.cfg';
}

export function addGroup({ paste }: Context, section: Section, nodes: string[]): Format {
  const { id } = section;
  paste.groups.set(id, { id, nodes, isStrict: isSet(section, 'restricted') });
  return 'groups.cfg';
}

export function addRule(context: Context, section: Section): Format {
  const { paste } = context;
  const { line, type, id, values } = section;
  paste.settings.hasRules = true;
  if (isSet(section, 'disable')) return 'rules.cfg';
  const isNodeRule = type === 'node-affinity';
  const nodes = listOf(values.get('nodes')) ?? [];
  const guests = (listOf(values.get('resources')) ?? []).map((sid) => Number(sid.split(':').at(-1)));
  const affinity = values.get('affinity') ?? (isNodeRule ? 'positive' : '');
  const isNegative = affinity === 'negative';
  const isClear =
    (isNegative || affinity === 'positive') &&
    guests.length > 0 &&
    guests.every(Number.isInteger) &&
    isNodeRule === nodes.length > 0 &&
    paste.affinities.size < LIMITS.guests;
  // Proxmox VE drops node affinity rules that share a resource.
  const isInConflict = isNodeRule && guests.some((guest) => (paste.rules.get(guest)?.id ?? id) !== id);
  if (!isClear || isInConflict || [...values.keys()].some((key) => !RULE_KEY.test(key)))
    addFlaw(context, { kind: 'unclear', topic: 'haRules', line, text: `${type}: ${id}` });
  if (!isClear) return 'rules.cfg';
  if (!isNodeRule) paste.affinities.set(id, { isApart: isNegative, guests });
  else
    for (const guest of guests)
      paste.rules.set(guest, { id, nodes, isNegative, isStrict: isSet(section, 'strict') });
  return 'rules.cfg';
}

export const readDatacenterConfig: Reader = (context, { text, number: line }) => {
  const isCrs = /^crs: ?(?:ha[\w-]*=|$)/.test(text);
  if (!isCrs && !(context.command.includes('datacenter.cfg') && /^[a-z][\w-]*: /.test(text)))
    return undefined;
  if (isCrs) {
    const scheduler = readProperties(/^crs: ?(\S*)/.exec(text)?.[1]).ha ?? 'basic';
    context.paste.settings.scheduler = scheduler;
    if (!/^(?:basic|static|dynamic)$/.test(scheduler))
      addFlaw(context, { kind: 'unclear', topic: 'haRules', line, text });
  }
  return { format: 'datacenter.cfg', count: 1 };
};

/** Reads a row of `ha-manager rules config`, which lists a rule's resources but not its constraints. */
export const readRuleTable: Reader = (context, { text }) => {
  if (!context.command.includes('ha-manager rules') || !/^[│|]/.test(text)) return undefined;
  const isDisabled = /^. ?0 /.test(text);
  if (!isDisabled)
    for (const [, id] of text.matchAll(/\b(?:vm|ct):(\d{3,9})\b/g))
      context.paste.guestsWithRules.add(Number(id));
  return { format: 'rules.cfg', count: 1 };
};
