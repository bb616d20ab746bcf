/** Fields and helpers shared by the VM and container wizards. */
import { nextFreeVmid } from '#shell/api/guests.ts';
import { valueError } from '#simulator/settings/check.ts';
import { ANY_DISK } from '#simulator/settings/guest-devices.ts';
import { readProperties, type Schema } from '#simulator/settings/property-string.ts';
import { DNS_NAME } from '#simulator/settings/schemas.ts';
import type { Context } from '../../action.ts';
import { type Field, type Form, optionsFor, type Values } from '../../form.ts';
import { choice, nodeChoice, numberField, toggle } from './selectors.ts';

export function nameField({ text }: Context, name: string, label: string): Field {
  const validate = (value: string) => valueError(DNS_NAME, value) && text('invalidDnsName');
  return { kind: 'text', name, label, initial: '', validate };
}

export function identityFields(context: Context, noun: 'VM' | 'CT'): Field[] {
  const { world, host, node, resources, text } = context;
  const isTaken = (id: string) => resources.some((row) => 'vmid' in row && row.vmid === Number(id));
  return [
    { ...nodeChoice(context, 'nodename', text('node')), initial: node },
    {
      ...numberField('vmid', `${noun} ID`, String(nextFreeVmid(world, host)), 100, 999_999_999),
      validate: (id) => (isTaken(id) ? text(noun === 'VM' ? 'vmIdInUse' : 'ctIdInUse') : undefined),
    },
  ];
}

export function poolField({ resources, text }: Context): Field {
  const pools = resources.flatMap((row) => (row.type === 'pool' ? [row.pool] : []));
  return { ...choice('pool', text('resourcePool'), optionsFor(pools)), initial: '', isRequired: false };
}

export function sizeField({ text }: Context, initial: string): Field {
  const label = `${text('diskSize')} (GiB)`;
  const limits = { minimum: 0.001, maximum: 128 * 1024, hasDecimals: true };
  return { kind: 'number', name: 'disksize', label, initial, isRequired: true, ...limits };
}

/** Builds a wizard from its tabs and adds the Confirm tab, which lists the non-empty settings. */
export function wizardForm(
  { text }: Context,
  subject: string,
  tabs: readonly (readonly [title: string, fields: readonly Field[]])[],
  settings: Values,
): Form {
  const all = [...tabs, [text('confirm'), [toggle('start', text('startAfterCreated'))]] as const];
  return {
    title: `${text('create')}: ${subject}`,
    isWizard: true,
    tabs: all.map(([title]) => title),
    fields: all.flatMap(([, fields], tab) => fields.map((field) => ({ ...field, tab }))),
    summary: Object.entries(settings)
      .filter(([key, value]) => value !== '' && key !== 'password' && key !== 'start')
      .sort(([a], [b]) => (a < b ? -1 : 1)),
    submit: text('finish'),
  };
}

/** Builds a property string such as `virtio,bridge=vmbr0`, omitting properties without a value. */
export function propertyText(
  first: string,
  properties: Readonly<Record<string, string | undefined>>,
): string {
  const given = Object.entries(properties).flatMap(([name, value]) => (value ? [`${name}=${value}`] : []));
  return [first, ...given].join(',');
}

/** Parses the property string of an option. Returns undefined if it is invalid or a property is not in `known`. */
export function readKnownProperties(
  option: Schema,
  text: string,
  known: readonly string[],
): Values | undefined {
  const properties = readProperties(text, option.format);
  const fits = !valueError(option, text) && Object.keys(properties).every((name) => known.includes(name));
  return fits ? properties : undefined;
}

/** Parses a new disk such as `vmdata:32,discard=on` into field values. */
export function readNewDisk(text: string, known: readonly string[]): Values | undefined {
  const { file = '', ...properties } = readKnownProperties(ANY_DISK, text, ['file', ...known]) ?? {};
  const [, storage, disksize] = /^([\w.-]+):(\d+(?:\.\d+)?)$/.exec(file) ?? [];
  return storage && disksize ? { storage, disksize, ...properties } : undefined;
}

/** Merges sets of field values. Returns undefined if any of them is undefined. */
export function mergeValues(...parts: readonly (Values | undefined)[]): Values | undefined {
  return parts.includes(undefined) ? undefined : Object.assign({}, ...parts);
}
